package dev.requorum.ports.task;

import dev.requorum.ports.backup.LogProof;
import java.util.Objects;
import java.util.Optional;

/**
 * What a pod reports when it has stored a backup.
 *
 * @param notDeleted why old backups could not be deleted; empty text if they were
 * @param mayBeWrong whether hashes differed, and no majority confirmed the backup
 * @param logProof empty if none was ordered
 */
public record StoreResult(
    BackupDescription backup, String notDeleted, boolean mayBeWrong, Optional<LogProof> logProof) {

  public StoreResult {
    Objects.requireNonNull(backup, "backup");
    Objects.requireNonNull(notDeleted, "notDeleted");
  }

  /** For a backup that was not to prove the log. */
  public StoreResult(BackupDescription backup, String notDeleted, boolean mayBeWrong) {
    this(backup, notDeleted, mayBeWrong, Optional.empty());
  }

  /** For a backup whose data is not in doubt. */
  public StoreResult(BackupDescription backup, String notDeleted) {
    this(backup, notDeleted, false);
  }

  public StoreResult with(LogProof proof) {
    return new StoreResult(backup, notDeleted, mayBeWrong, Optional.of(proof));
  }
}
