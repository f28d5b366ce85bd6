package dev.requorum.core;

import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;

/**
 * What a turn decided. The caller stores {@code next}, then carries out {@code action}, then makes
 * the announcements, and comes back after {@code recheckAfter}. If storing fails with a conflict,
 * it skips the rest and observes again.
 *
 * @param reason why this is the decision: what is done, or what is waited for
 * @param message the reason, for a human
 * @param blocked waiting alone will not let the recovery continue; a human may have to act
 */
public record Decision(
    RecoveryRecord next,
    Action action,
    Reason reason,
    String message,
    boolean blocked,
    Duration recheckAfter,
    List<Announcement> announcements) {

  public Decision {
    announcements = List.copyOf(announcements);
  }
}
