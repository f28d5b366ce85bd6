package dev.requorum.core.backup;

import dev.requorum.ports.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a cluster has a recent backup. It goes by times, so the answer also changes while
 * nothing tries to make one.
 *
 * @param every how often a backup is to be made
 * @param takenAt of the newest backup; empty if there is none
 * @param dueAt when the next one is to be made
 * @param failed whether a try has failed since the newest backup
 */
record BackupAge(Duration every, Optional<Instant> takenAt, Instant dueAt, boolean failed) {

  /** One backup may be left out. */
  public boolean isRecent(Instant now) {
    return takenAt.filter(at -> now.isBefore(at.plus(every.multipliedBy(2)))).isPresent();
  }

  /** Whether there should be a newer backup. The first one may be late by one interval. */
  public boolean isOverdue(Instant now) {
    boolean awaited = takenAt.isEmpty() && !failed && now.isBefore(dueAt.plus(every));
    return !isRecent(now) && !awaited;
  }

  public Reason reason(Instant now) {
    if (isOverdue(now)) {
      return failed ? Reason.BACKUP_FAILED : Reason.BACKUP_OVERDUE;
    }
    return isRecent(now) ? Reason.BACKED_UP : Reason.BACKUP_AWAITED;
  }
}
