package dev.requorum.core.backup;

import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Whether a cluster is backed up. It follows from the record and the time alone, so it also changes
 * while nothing tries to make a backup.
 *
 * @param backedUp whether the newest backup is recent ({@link BackupAge})
 * @param overdue whether there should be a newer one
 */
public record BackupCondition(boolean backedUp, boolean overdue, Reason reason, String message) {

  public static BackupCondition of(BackupGoal goal, BackupRecord record, Instant now) {
    Optional<Instant> takenAt = record.newest().map(one -> one.backup().takenAt());
    BackupAge age =
        new BackupAge(
            goal.every(), takenAt, record.nextAt().orElse(goal.createdAt()), record.failures() > 0);
    return record
        .newest()
        .filter(any -> age.isRecent(now) && record.failures() == 0)
        .flatMap(one -> warning(one).or(() -> warningOfLog(one)))
        .orElseGet(
            () ->
                new BackupCondition(
                    age.isRecent(now), age.isOverdue(now), age.reason(now), message(record)));
  }

  /** What the comparison of a recent backup found; empty if it found nothing. */
  static Optional<BackupCondition> warning(StoredBackup stored) {
    Backup backup = stored.backup();
    List<String> corrupt = stored.comparison().corruptMembers();
    if (!corrupt.isEmpty()) {
      String message =
          "At %s, the data of %s differed from that of the majority. The backup has the data of the majority, up to revision %d."
              .formatted(backup.takenAt(), String.join(", ", corrupt), backup.revision());
      return Optional.of(new BackupCondition(true, false, Reason.MEMBER_CORRUPT, message));
    }
    String message = "The last backup is from %s and can be restored, but it was not compared: %s";
    return stored
        .comparison()
        .notCompared()
        .map(
            why ->
                new BackupCondition(
                    true,
                    false,
                    Reason.BACKUP_NOT_COMPARED,
                    message.formatted(backup.takenAt(), why)));
  }

  /** Why a recent backup did not prove the log; empty if it did, or was not to. */
  static Optional<BackupCondition> warningOfLog(StoredBackup stored) {
    return stored
        .logProof()
        .filter(proof -> proof.result() != LogProof.Result.PROVEN)
        .map(
            proof -> {
              boolean broken = proof.result() == LogProof.Result.BROKEN;
              String message =
                  "The last backup is from %s and can be restored, but the log between revisions %d and %d is %s: %s"
                      .formatted(
                          stored.backup().takenAt(),
                          proof.after(),
                          stored.backup().revision(),
                          broken ? "broken" : "not proven",
                          proof.why().orElse(""));
              return new BackupCondition(
                  true, false, broken ? Reason.LOG_BROKEN : Reason.LOG_NOT_PROVEN, message);
            });
  }

  static String message(BackupRecord record) {
    String last =
        record
            .newest()
            .map(StoredBackup::backup)
            .map(
                one ->
                    "The last backup is from %s, and has everything up to revision %d. "
                        .formatted(one.takenAt(), one.revision()))
            .orElse("There is no backup yet. ");
    String next = record.nextAt().map(Instant::toString).orElse("once");
    if (record.failures() == 0) {
      return last
          + "The next one is due at "
          + next
          + record.failure().map(". Old ones stay: "::concat).orElse("");
    }
    String since = record.newest().isEmpty() ? "" : "Since then ";
    String tries = record.failures() == 1 ? "1 try" : record.failures() + " tries";
    return last
        + since
        + tries
        + " failed: "
        + record.failure().orElse("")
        + ". Next try at "
        + next;
  }
}
