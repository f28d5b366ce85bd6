package dev.requorum.ports.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.record.Backup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The base of a log")
class BackupRecordTest {
  private static final Instant TAKEN = Instant.parse("2026-01-02T03:04:05Z");
  private static final Backup FILE = new Backup("shop/20260102T030405Z-30.db.gz", TAKEN, 30);
  private static final Backup WITH_LOG = new Backup(FILE.name(), TAKEN.plusSeconds(60), 33);
  private static final LogRecord.Chain CHAIN =
      new LogRecord.Chain("current/", "bucket", TAKEN, 30, 33, WITH_LOG.takenAt(), false);

  @Test
  @DisplayName("is the backup on record, with its own timeline")
  void onRecord() {
    BackupRecord record = recordOfFile(Optional.of("own/"));

    assertThat(record.basesOfLogs(Optional.of(CHAIN), List.of(WITH_LOG)))
        .containsEntry(FILE.name(), new LogBase(FILE, "own/"));
  }

  @Test
  @DisplayName("is the file of an offered backup that the record has dropped")
  void dropped() {
    assertThat(BackupRecord.empty().basesOfLogs(Optional.of(CHAIN), List.of(WITH_LOG)))
        .containsEntry(FILE.name(), new LogBase(FILE, "current/"));
  }

  @Test
  @DisplayName("is that file also after the log was turned off")
  void logTurnedOff() {
    assertThat(BackupRecord.empty().basesOfLogs(Optional.empty(), List.of(WITH_LOG)))
        .containsEntry(FILE.name(), new LogBase(FILE, "unknown"));
  }

  @Test
  @DisplayName("is that file also if the cluster went back to exactly its revision")
  void noRevisionOfLog() {
    assertThat(BackupRecord.empty().basesOfLogs(Optional.empty(), List.of(FILE)))
        .containsEntry(FILE.name(), new LogBase(FILE, "unknown"));
  }

  @Test
  @DisplayName("does not exist for a backup on record in a cluster without a log")
  void noLog() {
    assertThat(recordOfFile(Optional.empty()).basesOfLogs(Optional.empty(), List.of(FILE)))
        .isEmpty();
  }

  @Test
  @DisplayName("is the backup before the chain, if the caller names no offered backups")
  void beforeChain() {
    var start = new LogRecord.Start(TAKEN, Optional.of(WITH_LOG), true);

    assertThat(BackupRecord.empty().basesOfLogs(Optional.of(CHAIN.withStart(Optional.of(start)))))
        .containsEntry(FILE.name(), new LogBase(FILE, "current/"));
  }

  private static BackupRecord recordOfFile(Optional<String> timeline) {
    var stored =
        new StoredBackup(
            FILE,
            Optional.empty(),
            "3.6.16",
            1,
            OptionalLong.empty(),
            StoredBackup.Comparison.AGREED,
            Optional.empty(),
            timeline);
    return BackupRecord.empty().withBackups(List.of(stored));
  }
}
