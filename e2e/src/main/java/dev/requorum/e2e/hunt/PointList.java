package dev.requorum.e2e.hunt;

import com.google.common.collect.Multimaps;
import dev.requorum.e2e.instrumented.CrashPoint;
import dev.requorum.e2e.instrumented.CrashPoint.When;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The points at which an operator can die in a recovery: those that two undisturbed recoveries both
 * came to. Whether a recovery comes to any others depends on timing.
 *
 * <p>Each call that changes something is two, before and after. The same call made again at the
 * same place is the same point, such as a record that is stored at each look of a wait, and so is
 * what is announced again at each look. A call that changes nothing leaves all as the last one that
 * did. Of those there is one at each place, another method and another side in turn.
 */
final class PointList {
  private PointList() {}

  /** In the order in which the first recovery reached them. */
  static List<CrashPoint> of(List<CrashPoint> one, List<CrashPoint> another) {
    List<CrashPoint> reached = one.stream().distinct().filter(another::contains).toList();
    Set<CrashPoint> chosenReads = new HashSet<>();
    var reads = reached.stream().filter(CrashPoint::reads).iterator();
    for (List<CrashPoint> there :
        Multimaps.asMap(Multimaps.index(reads, CrashPoint::place)).values()) {
      int turn = chosenReads.size();
      chosenReads.add(there.get((2 * turn + turn % 2) % there.size()));
    }
    List<CrashPoint> points = new ArrayList<>();
    Set<String> announced = new HashSet<>();
    for (CrashPoint point : reached) {
      if (point.reads() ? chosenReads.contains(point) : !announced.contains(point.call())) {
        points.add(point);
      }
      if (point.announces() && point.when() == When.AFTER) {
        announced.add(point.call());
      }
    }
    return points;
  }
}
