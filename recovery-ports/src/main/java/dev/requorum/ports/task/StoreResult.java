package dev.requorum.ports.task;

import java.util.Objects;

/**
 * What a pod reports when it has stored a backup.
 *
 * @param notDeleted why old backups could not be deleted; empty text if they were
 * @param mayBeWrong whether hashes differed, and no majority confirmed the backup
 */
public record StoreResult(BackupDescription backup, String notDeleted, boolean mayBeWrong) {

  public StoreResult {
    Objects.requireNonNull(backup, "backup");
    Objects.requireNonNull(notDeleted, "notDeleted");
  }

  /** For a backup whose data is not in doubt. */
  public StoreResult(BackupDescription backup, String notDeleted) {
    this(backup, notDeleted, false);
  }
}
