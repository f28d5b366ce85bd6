package dev.requorum.core.internal;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What one rule wants to do or wait for. A rule knows nothing of the record, the time of the next
 * turn or announcements: {@link #decided} adds these.
 *
 * @param message the reason in a sentence, for a human
 * @param blocked whether time alone will not end a wait, so that a human has to know
 * @param awaitsPod whether the wait ends with a change of a pod, which a watch reports
 */
public record NextStep(
    Action action, Reason reason, String message, boolean blocked, boolean awaitsPod) {

  public NextStep(Action action, Reason reason, String message, boolean blocked) {
    this(action, reason, message, blocked, false);
  }

  public static NextStep act(Action action, Reason reason, String message) {
    return new NextStep(action, reason, message, false);
  }

  public static NextStep hold(Reason reason, String message) {
    return new NextStep(Action.none(), reason, message, false);
  }

  /** Reports a problem that waiting alone will not fix. */
  public static NextStep block(Reason reason, String message) {
    return new NextStep(Action.none(), reason, message, true);
  }

  public NextStep blockedIf(boolean so) {
    return new NextStep(action, reason, message, blocked || so, awaitsPod);
  }

  public NextStep awaitingPodIf(boolean so) {
    return new NextStep(action, reason, message, blocked, so);
  }

  public Decision decided(RecoveryRecord next, Duration recheckAfter, List<Announcement> news) {
    return new Decision(next, action, reason, message, blocked, recheckAfter, news);
  }

  public boolean waits() {
    return action instanceof Action.None;
  }

  /**
   * Returns the first present result. Each supplier checks one condition and returns empty if it is
   * met.
   */
  @SafeVarargs
  public static <T> Optional<T> first(Supplier<Optional<T>>... inOrder) {
    for (Supplier<Optional<T>> each : inOrder) {
      Optional<T> found = each.get();
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
