package dev.requorum.e2e.hunt;

import dev.requorum.e2e.scenario.Site;
import dev.requorum.e2e.surroundings.CrashPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * {@code make crashpoints}: the operator dies at every call of a recovery, which must end like an
 * undisturbed one.
 *
 * <p>{@code $CRASH_LANES} recoveries run at once, each with {@code $CRASH_EACH} deaths. Only points
 * whose names contain {@code $CRASH_POINTS} are played.
 */
public final class CrashPoints {
  private static final int ATTEMPTS = 4;

  private final Hunt hunt;
  private final RecoveryKind kind;
  private final AtomicInteger recoveries = new AtomicInteger();

  private CrashPoints(Hunt hunt, RecoveryKind kind) {
    this.hunt = hunt;
    this.kind = kind;
  }

  public static void main(String[] args) {
    int each = Math.toIntExact(Hunt.setting("CRASH_EACH").orElse(8L));
    Hunt hunt = new Hunt(Hunt.setting("CRASH_LANES").orElse(2L));
    for (RecoveryKind kind : RecoveryKind.values()) {
      new CrashPoints(hunt, kind).playAll(Site.setting("CRASH_POINTS").orElse(""), each);
    }
    hunt.exit();
  }

  /** A point is played again, alone, if its recovery failed or did not come to it. */
  private void playAll(String only, int each) {
    CrashRecovery model = new CrashRecovery(kind, List.of(), Map.of());
    CrashRecovery another = new CrashRecovery(kind, List.of(), Map.of());
    if (hunt.inLanes(List.of(model, another), this::play).contains(false)) {
      return;
    }
    List<CrashPoint> open = new ArrayList<>(PointList.of(model.reached(), another.reached()));
    if (open.isEmpty()) {
      hunt.fail(kind.word + ": no call was seen");
    }
    open.removeIf(point -> !point.toString().contains(only));
    System.out.printf("%s: %d points%n", kind.word, open.size());
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      var parts = PointList.spread(open, attempt == 1 ? each : 1);
      hunt.inLanes(parts, part -> settle(part, model)).forEach(open::removeAll);
    }
    open.forEach(point -> hunt.fail("%s: never came to %s".formatted(kind.word, point)));
  }

  /** Returns the points whose result is known afterwards. */
  private List<CrashPoint> settle(List<CrashPoint> points, CrashRecovery model) {
    CrashRecovery recovery = new CrashRecovery(kind, points, model.state());
    return play(recovery) || points.size() == 1 ? recovery.deaths() : List.of();
  }

  private boolean play(CrashRecovery recovery) {
    String name =
        "crash-" + kind.word.toLowerCase(Locale.ROOT) + "-" + recoveries.incrementAndGet();
    recovery.points.forEach(point -> System.out.printf("%s: dies %s%n", name, point));
    return hunt.play(Plan.recovery(name, kind, recovery.points.size()), recovery);
  }
}
