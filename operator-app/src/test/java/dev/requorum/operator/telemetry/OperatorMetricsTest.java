package dev.requorum.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.operator.api.BackupSpec;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.api.EtcdClusterStatus;
import dev.requorum.operator.spec.SampleClusters;
import dev.requorum.operator.status.Turns;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The metrics show")
class OperatorMetricsTest {

  private final EtcdCluster cluster = SampleClusters.cluster("");
  private final Instant loss = SampleRecords.rebuilding().incident().orElseThrow().detectedAt();
  private final OperatorMetrics metrics =
      new OperatorMetrics(() -> loss.plusSeconds(90), any -> Optional.of(Instant.ofEpochSecond(7)));

  @Test
  @DisplayName("the course of a recovery, until the cluster is deleted")
  void recovery() {
    assertThat(after(Turns.healthy().record(SampleRecords.rebuilding())))
        .contains(
            "requorum_recovery_phase{phase=\"Rebuilding\"} 1.0",
            "requorum_recovery_phase{phase=\"Detecting\"} 0.0",
            "requorum_recovery_loss_seconds{} 90.0",
            "requorum_certificate_expiration_timestamp_seconds{} 7.0",
            "requorum_database_size_bytes{member=\"demo-1\",} 4096.0",
            "requorum_leader_changes_total{} 0.0",
            "requorum_rebuilds_started_total{} 1.0");
    assertThat(after(Turns.healthy().record(SampleRecords.completed())))
        .contains("requorum_recoveries_total{} 1.0", "requorum_recovery_loss_seconds{} 0.0");
    assertThat(metrics.scrape(List.of())).doesNotContain("demo");
  }

  @Test
  @DisplayName("that a recovery is blocked, even if no incident was recorded")
  void blocked() {
    Turns blocked = Turns.healthy().blocked(Reason.MEMBER_UNREACHABLE, "");
    assertThat(after(blocked)).contains("requorum_recovery_blocked{} 1.0");
    assertThat(after(Turns.healthy())).contains("requorum_recovery_blocked{} 0.0");
  }

  @Test
  @DisplayName("how old the newest backup is, if the cluster has backups")
  void backups() {
    assertThat(after(Turns.healthy())).doesNotContain("requorum_backup");
    cluster.getSpec().backup = new BackupSpec();
    assertThat(after(Turns.healthy())).contains("requorum_backup_timestamp_seconds{} 0.0");
    String status = "backup: {latest: {takenAt: '1970-01-01T01:00:00Z'}, failures: 2}";
    cluster.setStatus(Serialization.unmarshal(status, EtcdClusterStatus.class));
    assertThat(after(Turns.healthy()))
        .contains("requorum_backup_timestamp_seconds{} 3600.0", "requorum_backup_failures{} 2.0");
  }

  @Test
  @DisplayName("the memory of the process, and the time until its first turn")
  void process() {
    String name = "requorum_first_turn_seconds ";
    assertThat(metrics.scrape(List.of()))
        .containsPattern("(?m)^process_resident_memory_bytes \\d")
        .doesNotContain(name);
    var first = after(Turns.healthy()).lines().filter(line -> line.matches(name + "\\d.*"));
    assertThat(after(Turns.healthy()).lines()).contains(first.findFirst().orElseThrow());
  }

  /** Without the labels that name the cluster. */
  private String after(Turns turn) {
    turn.tell(metrics, RecoveryRecord.empty());
    return metrics.scrape(List.of(cluster)).replaceAll("name=\"demo\",namespace=\"test\",?", "");
  }
}
