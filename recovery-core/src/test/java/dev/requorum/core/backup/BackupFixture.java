package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Look;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A healthy cluster with hourly backups, and the means to say what is recorded and seen of them.
 */
abstract class BackupFixture {

  static final Instant NOW = Look.AT;
  static final Duration HOUR = Duration.ofHours(1);
  static final BackupPlace BUCKET = new BackupPlace("bucket", "the keys of today");
  static final BackupPlace OTHER_BUCKET = new BackupPlace("other bucket", "its keys");
  static final BackupGoal HOURLY =
      new BackupGoal(
          Look.CLUSTER,
          "uid",
          NOW.minus(Duration.ofDays(1)),
          HOUR,
          Duration.ofDays(30),
          Fact.known(BUCKET));
  static final BackupSchedule SCHEDULE = new BackupSchedule("uid", HOUR);

  BackupGoal goal = HOURLY;
  Optional<Turn> cluster = Optional.of(Look.of("3 voters").turn());
  Optional<BackupTry> current = Optional.empty();
  List<BackupRequest> requests = List.of();

  BackupDecision decide(BackupRecord stored) {
    return decide(stored, NOW);
  }

  BackupDecision decide(BackupRecord stored, Instant at) {
    return Backups.decide(
        new BackupObservation(at, goal, cluster, Fact.known(current), requests, Optional.empty()),
        stored);
  }

  static StoredBackup backup(long minutesOld) {
    Backup backup =
        new Backup(minutesOld + ".db.gz", NOW.minus(Duration.ofMinutes(minutesOld)), 100);
    return new StoredBackup(
        backup,
        Optional.of(BUCKET),
        "v3.6.16",
        1,
        OptionalLong.of(2),
        StoredBackup.Comparison.AGREED);
  }

  /** The next backup is due in ten minutes. */
  static BackupRecord remembering(StoredBackup... newestFirst) {
    return BackupRecord.empty().withBackups(List.of(newestFirst)).dueAt(NOW.plusSeconds(600));
  }

  static BackupRecord due() {
    return remembering(backup(60)).dueAt(NOW);
  }

  /** It began now, on node-1, for the request {@code mine}, and has two hours. */
  static BackupTry attempt(BackupTry.Progress progress) {
    return new BackupTry(
        "try",
        Optional.of(BUCKET),
        NOW,
        NOW.plus(HOUR.multipliedBy(2)),
        Optional.of("node-1"),
        Optional.empty(),
        List.of("mine"),
        progress);
  }
}
