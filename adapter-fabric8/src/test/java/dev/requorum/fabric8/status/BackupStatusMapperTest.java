package dev.requorum.fabric8.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The stored record of backups")
@Tag("unit")
class BackupStatusMapperTest {

  @ParameterizedTest
  @ValueSource(strings = {"backups-of-20269f0.json", "backups-with-places.json"})
  @DisplayName("is read and written again without a change")
  void unchanged(String file) {
    BackupStatus written = BackupStatusMapper.toStatus(record(file));

    assertThat(Serialization.unmarshal(Serialization.asJson(written), JsonNode.class))
        .isEqualTo(read(file, JsonNode.class));
  }

  @Test
  @DisplayName("of release 20269f0 has one backup, whose place is that of the manifest")
  void withoutPlace() {
    String file = "etcd/demo/c4c58f08-83af-457e-a890-fea70b713a29/20261224T232010Z-4711.db.gz";

    BackupRecord record = record("backups-of-20269f0.json");

    assertThat(record.backups())
        .map(StoredBackup::backup)
        .containsExactly(new Backup(file, Instant.parse("2026-12-24T23:20:10Z"), 4711));
    assertThat(record.source(file))
        .isEqualTo(new BackupRecord.Source(file, Optional.empty(), OptionalLong.empty()));
    assertThat(record.nextAt()).contains(Instant.parse("2026-12-25T00:20:10Z"));
  }

  @Test
  @DisplayName("leaves out a backup whose time cannot be read")
  void unreadableTime() {
    BackupStatus status = read("backups-with-places.json", BackupStatus.class);
    status.latest.takenAt = "yesterday";

    assertThat(BackupStatusMapper.toRecord(status).backups())
        .map(one -> one.backup().revision())
        .containsExactly(4711L);
  }

  @Test
  @DisplayName("keeps the proof of the log, and leaves out a result that it does not know")
  void logProof() {
    var proof = new LogProof(LogProof.Result.NOT_PROVEN, 3, Instant.EPOCH, Optional.of("why"));
    BackupStatus status = read("backups-with-places.json", BackupStatus.class);
    status.latest.logProof = LogProofStatus.of(proof);
    var log =
        new LogRecord(
            Optional.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            Optional.empty(),
            Optional.of(new LogRecord.Proven(Instant.EPOCH, 7)));

    BackupStatus again = BackupStatusMapper.toStatus(BackupStatusMapper.toRecord(status));

    assertThat(again.latest.logProof.result).isEqualTo("NotProven");
    assertThat(again.latest.logProof.toProof()).contains(proof);
    assertThat(LogStatus.of(log).toRecord()).isEqualTo(log);
    again.latest.logProof.result = "Later";
    assertThat(again.latest.logProof.toProof()).isEmpty();
  }

  @Test
  @DisplayName("keeps the start of a log, and takes none for linked whose backup is missing")
  void logStart() {
    var start =
        new LogRecord.Start(Instant.EPOCH, Optional.of(new Backup("file", Instant.EPOCH, 7)), true);
    var chain =
        new LogRecord.Chain("timeline", "bucket", Instant.EPOCH, 1007, 1009, Instant.EPOCH, false)
            .withStart(Optional.of(start));
    LogStatus status =
        LogStatus.of(
            new LogRecord(
                Optional.of(chain), Optional.empty(), OptionalLong.empty(), Optional.empty()));

    assertThat(status.toRecord().chain()).contains(chain);
    status.start.backup = null;
    assertThat(status.toRecord().chain().flatMap(LogRecord.Chain::start))
        .contains(new LogRecord.Start(Instant.EPOCH, Optional.empty(), false));
  }

  private static BackupRecord record(String file) {
    return BackupStatusMapper.toRecord(read(file, BackupStatus.class));
  }

  private static <T> T read(String file, Class<T> type) {
    return Serialization.unmarshal(BackupStatusMapperTest.class.getResourceAsStream(file), type);
  }
}
