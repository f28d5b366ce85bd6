package dev.requorum.core.backup;

import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import java.util.Optional;

/**
 * A request for one backup beside those on schedule, which has no result yet.
 *
 * @param id has no comma
 * @param running whether its last answer was {@link Phase#RUNNING}
 */
public record BackupRequest(String id, boolean running) {

  /** How far a request is. The last two are final. */
  public enum Phase {
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED
  }

  /**
   * What to report about a request.
   *
   * @param backup present if it has succeeded
   */
  public record Answer(String id, Phase phase, String message, Optional<StoredBackup> backup) {}

  Answer answer(Phase phase, String message) {
    return new Answer(id, phase, message, Optional.empty());
  }

  Answer answer(StoredBackup stored) {
    Backup backup = stored.backup();
    String message =
        "everything up to revision %d is in %s".formatted(backup.revision(), backup.name());
    return new Answer(id, Phase.SUCCEEDED, message, Optional.of(stored));
  }
}
