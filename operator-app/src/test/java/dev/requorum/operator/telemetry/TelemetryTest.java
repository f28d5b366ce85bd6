package dev.requorum.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.requorum.core.database.DiskSpeed;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.BackupSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterStatus;
import dev.requorum.resources.status.Turns;
import dev.requorum.resources.validation.SampleClusters;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@DisplayName("The metrics and the log show")
@Tag("unit")
class TelemetryTest {

  private final EtcdCluster cluster = SampleClusters.cluster("");
  private final Instant loss = SampleRecords.rebuilding().incident().orElseThrow().detectedAt();
  private final OperatorMetrics metrics =
      new OperatorMetrics(
          () -> loss.plusSeconds(90),
          any -> Optional.of(Instant.ofEpochSecond(7)),
          any -> Map.of("demo-0", new DiskSpeed(0.128, 0.016)));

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
    String status = "backup: {latest: {file: a, takenAt: '1970-01-01T01:00:00Z'}, failures: 2}";
    cluster.setStatus(Serialization.unmarshal(status, EtcdClusterStatus.class));
    assertThat(after(Turns.healthy()))
        .contains("requorum_backup_timestamp_seconds{} 3600.0", "requorum_backup_failures{} 2.0");
  }

  @Test
  @DisplayName("an overdue backup and a refused manifest, also of a cluster that gets no turns")
  void leftAlone() {
    cluster.getSpec().backup = new BackupSpec();
    String status =
        """
        backup: {latest: {file: a, takenAt: '%s'}}
        conditions: [{type: BackedUp, status: 'True', reason: BackedUp}, {type: Progressing, reason: %s}]
        """;
    cluster.setStatus(
        Serialization.unmarshal(status.formatted(loss, "AsDesired"), EtcdClusterStatus.class));
    assertThat(scrape())
        .contains("requorum_backup_overdue{} 0.0", "requorum_manifest_refused{} 0.0");

    String later = status.formatted(loss.minusSeconds(7200), "InvalidSpec");
    cluster.setStatus(Serialization.unmarshal(later, EtcdClusterStatus.class));

    assertThat(scrape())
        .contains("requorum_backup_overdue{} 1.0", "requorum_manifest_refused{} 1.0");
  }

  @Test
  @DisplayName("that a member may be corrupt, while etcd has the alarm CORRUPT and no other")
  void corruptByAlarm() {
    assertThat(after(Turns.healthy().up(1, "memberID:2 alarm:CORRUPT")))
        .contains("requorum_corruption_found{} 1.0");
    assertThat(after(Turns.healthy().up(1, "memberID:2 alarm:NOSPACE")))
        .contains("requorum_corruption_found{} 0.0");
  }

  @Test
  @DisplayName("that the newest backup found a corrupt member, even if later tries failed")
  void corruptByBackup() {
    cluster.getSpec().backup = new BackupSpec();
    String status =
        """
        backup:
          latest: {file: a, takenAt: '1970-01-01T01:00:00Z', corruptMembers: [demo-1]}
          failures: 1
        """;
    cluster.setStatus(Serialization.unmarshal(status, EtcdClusterStatus.class));
    assertThat(after(Turns.healthy())).contains("requorum_corruption_found{} 1.0");

    cluster.getStatus().backup.latest.corruptMembers = null;

    assertThat(after(Turns.healthy())).contains("requorum_corruption_found{} 0.0");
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

  @Test
  @Tag("S10")
  @DisplayName("a line only for a transition, with cluster, phase, reason and attempt as fields")
  void transition() {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    ((Logger) LoggerFactory.getLogger("dev.requorum.recovery")).addAppender(lines);
    Turns rebuilding = Turns.healthy().record(SampleRecords.rebuilding());
    rebuilding.waiting(Reason.RECOVERY_STARTED, "words");

    tell(new TransitionLog(), SampleRecords.detecting(), rebuilding.turn());
    tell(new TransitionLog(), SampleRecords.rebuilding(), rebuilding.turn());
    lines.stop();

    // other tests log their clusters at the same time
    assertThat(lines.list)
        .map(line -> line.getKeyValuePairs().stream().map(it -> it.key + "=" + it.value).toList())
        .filteredOn(fields -> fields.contains("cluster=test/demo"))
        .singleElement(LIST)
        .contains("phaseBefore=Detecting", "phase=Rebuilding")
        .contains("reason=RecoveryStarted", "attempt=1");
  }

  private String after(Turns turn) {
    tell(metrics, RecoveryRecord.empty(), turn.turn());
    return scrape();
  }

  /** Without the labels that name the cluster. */
  private String scrape() {
    return metrics.scrape(List.of(cluster)).replaceAll("name=\"demo\",namespace=\"test\",?", "");
  }

  private static void tell(TurnListener listener, RecoveryRecord before, Turn turn) {
    listener.decided(turn.observation(), before, turn.decision());
    listener.recorded(turn.observation(), before, turn.decision());
    listener.acted(turn.observation(), before, turn.decision());
  }
}
