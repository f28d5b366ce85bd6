package dev.requorum.fabric8.status;

import static java.util.Objects.requireNonNullElse;

import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Converts between the record of a cluster's backups and its stored form. */
public final class BackupStatusMapper {

  private BackupStatusMapper() {}

  /** Takes null as no record. A backup without a file or a readable time is left out. */
  public static BackupRecord toRecord(BackupStatus status) {
    if (status == null) {
      return BackupRecord.empty();
    }
    Stream<BackupStatus.Stored> earlier = Stream.ofNullable(status.earlier).flatMap(List::stream);
    return new BackupRecord(
        Stream.concat(Stream.ofNullable(status.latest), earlier)
            .flatMap(one -> toBackup(one).stream())
            .toList(),
        instant(status.nextAt),
        requireNonNullElse(status.failures, 0),
        Optional.ofNullable(status.failure),
        Optional.ofNullable(status.pod));
  }

  public static BackupStatus toStatus(BackupRecord record) {
    List<BackupStatus.Stored> all =
        record.backups().stream().map(BackupStatusMapper::toStatus).toList();
    BackupStatus status = new BackupStatus();
    status.latest = all.isEmpty() ? null : all.get(0);
    status.earlier = all.size() < 2 ? null : all.subList(1, all.size());
    status.nextAt = record.nextAt().map(Instant::toString).orElse(null);
    status.failures = record.failures() == 0 ? null : record.failures();
    status.failure = record.failure().orElse(null);
    status.pod = record.lastTry().orElse(null);
    return status;
  }

  public static BackupStatus.Stored toStatus(StoredBackup backup) {
    StoredBackup.Comparison comparison = backup.comparison();
    BackupStatus.Stored stored = new BackupStatus.Stored();
    stored.file = backup.backup().name();
    stored.destination = backup.place().map(BackupPlaces::fields).orElse(null);
    stored.takenAt = backup.backup().takenAt().toString();
    stored.revision = backup.backup().revision();
    stored.etcdVersion = backup.etcdVersion();
    stored.bytes = backup.fileBytes();
    stored.databaseBytes = backup.databaseBytes().stream().boxed().findFirst().orElse(null);
    stored.notCompared = comparison.notCompared().orElse(null);
    stored.mayBeWrong = comparison.mayBeWrong() ? true : null;
    stored.corruptMembers =
        comparison.corruptMembers().isEmpty() ? null : comparison.corruptMembers();
    stored.keySecret = backup.keySecret().orElse(null);
    stored.timeline = backup.timeline().orElse(null);
    stored.logProof = backup.logProof().map(LogProofStatus::of).orElse(null);
    return stored;
  }

  private static Optional<StoredBackup> toBackup(BackupStatus.Stored stored) {
    var comparison =
        new StoredBackup.Comparison(
            Optional.ofNullable(stored.notCompared),
            Boolean.TRUE.equals(stored.mayBeWrong),
            requireNonNullElse(stored.corruptMembers, List.of()));
    return instant(stored.takenAt)
        .filter(any -> stored.file != null)
        .map(
            takenAt ->
                new StoredBackup(
                    new Backup(stored.file, takenAt, requireNonNullElse(stored.revision, 0L)),
                    BackupPlaces.of(stored.destination),
                    requireNonNullElse(stored.etcdVersion, ""),
                    requireNonNullElse(stored.bytes, 0L),
                    stored.databaseBytes == null
                        ? OptionalLong.empty()
                        : OptionalLong.of(stored.databaseBytes),
                    comparison,
                    Optional.ofNullable(stored.keySecret),
                    Optional.ofNullable(stored.timeline),
                    Optional.ofNullable(stored.logProof).flatMap(LogProofStatus::toProof)));
  }

  static Optional<Instant> instant(String text) {
    try {
      return Optional.ofNullable(text).map(Instant::parse);
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
