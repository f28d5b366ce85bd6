package dev.requorum.core.backup;

import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a log needs a backup because the operator has turned authentication on. The log's
 * pod notices only changes after its start, and a new cluster gets its authentication at about that
 * time.
 */
public final class AuthenticationBackup {
  private AuthenticationBackup() {}

  /** The record for the next turn of the log, if authentication is on since this time. */
  public static LogRecord demand(LogRecord log, BackupRecord backups, Instant onSince) {
    boolean stale =
        backups.newest().filter(one -> one.backup().takenAt().isBefore(onSince)).isPresent();
    boolean runs = log.chain().isPresent() && log.snapshotDueAfter().isEmpty();
    return stale && runs
        ? new LogRecord(
            log.chain(), Optional.of(onSince), log.revisionOfUsers(), log.trouble(), log.proven())
        : log;
  }
}
