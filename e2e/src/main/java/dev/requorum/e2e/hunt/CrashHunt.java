package dev.requorum.e2e.hunt;

import com.google.common.collect.Multimaps;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.instrumented.CrashPoint;
import dev.requorum.e2e.world.World;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * {@code make crashpoints}: the operator dies at every call of a recovery, which must end like an
 * undisturbed one.
 *
 * <p>{@code $CRASH_LANES} recoveries run at once, each with {@code $CRASH_EACH} deaths. Only points
 * whose names contain {@code $CRASH_POINTS} are played, and only the kind {@code $CRASH_KIND}.
 *
 * @param kind a strategy, or {@code Backup} for the loss of all disks
 */
public record CrashHunt(Hunt hunt, String kind, AtomicInteger recoveries) {
  private static final int ATTEMPTS = 4;
  private static final List<String> KINDS =
      List.of("Restore", "ForceNewCluster", "Backup", "PowerCut");

  public static void main(String[] args) {
    int each = Program.count("CRASH_EACH", 8);
    String only = Site.setting("CRASH_POINTS").orElse("");
    List<String> kinds = Site.setting("CRASH_KIND").map(List::of).orElse(KINDS);
    if (!KINDS.containsAll(kinds)) {
      System.err.printf("CRASH_KIND must be one of %s, not '%s'%n", KINDS, kinds.get(0));
      System.exit(2);
    }
    Hunt hunt = new Hunt(World.shared(), Program.count("CRASH_LANES", 2));
    int points = 0;
    for (String kind : kinds) {
      points += new CrashHunt(hunt, kind, new AtomicInteger()).playAll(only, each);
    }
    if (points == 0) {
      hunt.fail("no point was played whose name contains '%s'".formatted(only));
    }
    hunt.exit();
  }

  /**
   * Returns the number of points. Each is played again, alone, if its recovery failed or did not
   * come to it.
   */
  private int playAll(String only, int each) {
    CrashRecovery model = recovery(List.of(), Map.of());
    CrashRecovery another = recovery(List.of(), Map.of());
    if (hunt.inLanes(List.of(model, another), this::play).contains(false)) {
      return 0;
    }
    List<CrashPoint> open = PointList.of(model.reached(), another.reached());
    if (open.isEmpty()) {
      hunt.fail(kind + ": no call was seen");
    }
    open.removeIf(point -> !point.toString().contains(only));
    int points = open.size();
    System.out.printf("%s: %d points%n", kind, points);
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      // The points of one recovery are as far from one another as can be.
      int count = attempt == 1 ? (open.size() + each - 1) / each : open.size();
      var parts = Multimaps.asMap(Multimaps.index(open, point -> open.indexOf(point) % count));
      hunt.inLanes(parts.values(), part -> settle(part, model)).forEach(open::removeAll);
    }
    open.forEach(point -> hunt.fail("%s: never came to %s".formatted(kind, point)));
    return points;
  }

  /** Returns the points whose result is known afterwards. */
  private List<CrashPoint> settle(List<CrashPoint> points, CrashRecovery model) {
    CrashRecovery recovery = recovery(points, model.state);
    return play(recovery) || points.size() == 1 ? recovery.deaths() : List.of();
  }

  private CrashRecovery recovery(List<CrashPoint> points, Map<String, String> expected) {
    return new CrashRecovery(
        kind.equals("Backup"),
        kind.equals("PowerCut") ? List.of(2) : List.of(2, 0, 1),
        points,
        expected);
  }

  private boolean play(CrashRecovery recovery) {
    String name = "crash-" + kind.toLowerCase(Locale.ROOT) + "-" + recoveries.incrementAndGet();
    recovery.points.forEach(point -> System.out.printf("%s: dies %s%n", name, point));
    Step loss =
        recovery.fromBackup
            ? Step.lasting(Fault.DISK_LOST, List.of(0, 1, 2), Step.Moment.AT_ONCE)
            : Step.lasting(
                kind.equals("PowerCut") ? Fault.POWER_CUT : Fault.HOLD_DOWN,
                List.of(0, 1),
                Step.Moment.AT_ONCE);
    String strategy = kind.equals("ForceNewCluster") ? kind : "Restore";
    return hunt.play(new Plan(name, 1, 3, TestCluster.VERSION, strategy, List.of(loss)), recovery);
  }
}
