package dev.requorum.core.backup;

import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which backups the record keeps for a rebuild, and where it says they are. */
final class RememberedBackups {

  private RememberedBackups() {}

  /** The new backup, and as many before it as {@link Retention} never deletes. */
  static List<StoredBackup> adding(StoredBackup newest, BackupRecord record) {
    return Stream.concat(Stream.of(newest), record.backups().stream())
        .limit(Retention.ALWAYS_KEPT)
        .toList();
  }

  /**
   * Forgets the backups that a finished rebuild could not use. Each backup in the current place
   * gets today's access to it, so that its newest keys are known if the owner names another place
   * later. Earlier releases recorded no place: their backups count as being in the current one.
   */
  static BackupRecord reviewed(
      BackupRecord record, BackupPlace current, Optional<RecoveryRecord> recovery) {
    Optional<Incident> rebuilt =
        recovery.flatMap(RecoveryRecord::incident).filter(Incident::served);
    return record.withBackups(
        record.backups().stream()
            .filter(one -> rebuilt.filter(incident -> incident.isUnusable(one.backup())).isEmpty())
            .map(one -> one.isOutside(current) ? one : one.at(current))
            .toList());
  }
}
