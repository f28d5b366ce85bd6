package dev.requorum.e2e.hunt;

import com.google.common.collect.LinkedHashMultimap;
import dev.requorum.e2e.surroundings.CrashPoint;
import dev.requorum.e2e.surroundings.CrashPoint.When;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    List<CrashPoint> reached = one.stream().filter(Set.copyOf(another)::contains).toList();
    Set<CrashPoint> calls = new LinkedHashSet<>();
    Set<String> announced = new HashSet<>();
    LinkedHashMultimap<String, CrashPoint> reads = LinkedHashMultimap.create();
    for (CrashPoint point : reached) {
      if (point.when() == When.AFTER) {
        announced.add(point.call());
      } else if (point.reads()) {
        reads.put(point.place(), point);
        calls.add(point);
      } else if (!point.announces() || !announced.contains(point.call())) {
        calls.add(point);
      }
    }
    Set<CrashPoint> all = Set.copyOf(reached);
    Set<CrashPoint> chosen = chosen(reads);
    return calls.stream()
        .flatMap(call -> Stream.of(call, call.at(When.AFTER)))
        .filter(point -> point.reads() ? chosen.contains(point) : all.contains(point))
        .toList();
  }

  private static Set<CrashPoint> chosen(LinkedHashMultimap<String, CrashPoint> reads) {
    Set<CrashPoint> chosen = new HashSet<>();
    for (String place : reads.keySet()) {
      List<CrashPoint> there = List.copyOf(reads.get(place));
      int turn = chosen.size();
      chosen.add(there.get(turn % there.size()).at(turn % 2 == 0 ? When.BEFORE : When.AFTER));
    }
    return chosen;
  }

  /**
   * Parts of a list, of so many points at most and as equal as can be, each with its points as far
   * from one another as can be.
   */
  static List<List<CrashPoint>> spread(List<CrashPoint> points, int most) {
    int parts = (points.size() + most - 1) / most;
    return IntStream.range(0, parts)
        .mapToObj(
            part ->
                IntStream.iterate(part, next -> next < points.size(), next -> next + parts)
                    .mapToObj(points::get)
                    .toList())
        .toList();
  }
}
