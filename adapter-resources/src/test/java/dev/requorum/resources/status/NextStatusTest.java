package dev.requorum.resources.status;

import static dev.requorum.resources.status.StatusWriter.JSON;
import static dev.requorum.resources.status.Turns.healthy;
import static dev.requorum.resources.status.Turns.id;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.requorum.fabric8.status.BackupStatus;
import dev.requorum.fabric8.status.RecoveryStatus;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterStatus;
import dev.requorum.resources.validation.SampleClusters;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("O01")
@DisplayName("The status of an EtcdCluster")
@Tag("unit")
class NextStatusTest {

  private final EtcdCluster cluster = SampleClusters.cluster("");
  private final EtcdClusterStatus first = next(healthy().report(), 4);

  @Test
  @DisplayName("counts pods and members, and names the leader and the lowest version")
  void counts() {
    assertThat(first.observedGeneration).isEqualTo(4);
    assertThat(List.of(first.currentReplicas, first.readyReplicas, first.memberCount))
        .containsOnly(3);
    assertThat(first.leaderID).isEqualTo("100");
    assertThat(first.currentVersion).isEqualTo("3.6.14");
  }

  @Test
  @DisplayName("joins members with their answers by id, and has no empty name")
  void joinedById() {
    Turns turn = healthy().missing(0, Missing.DOWN, "");
    URI fourth = URI.create("http://demo-3.demo.test.svc:2380");
    Collections.reverse(turn.listed);
    turn.listed.set(1, new Member(id(7), "", List.of(fourth), true));
    turn.listed.add(new Member(id(9), "", List.of(), true));
    var members = next(turn.report(), 4).members;
    assertThat(members).map(it -> it.name).containsExactly("demo-2", "demo-3", "demo-0", null);
    assertThat(members).map(it -> it.id).containsExactly("102", "107", "100", "109");
    assertThat(members).map(it -> it.isHealthy).containsExactly(true, false, false, false);
    assertThat(members).map(it -> it.isLearner).containsExactly(false, true, false, true);
  }

  @Test
  @DisplayName("lists the last known members without a quorum, and no leader")
  void lastKnown() {
    var sample = SampleRecords.steady().lastKnown().members().get(0);
    var members = List.of(Copy.with(sample, "id", id(0)), Copy.with(sample, "id", id(1)));
    var record =
        SampleRecords.steady().withLastKnown(new LastKnown(true, Optional.empty(), members));
    EtcdClusterStatus status = next(Turns.lost(record).report(), 4);
    assertThat(status.members).map(it -> it.isHealthy).containsExactly(true, false);
    assertThat(status.members).noneMatch(it -> it.isLeader);
    assertThat(status.memberCount).isNull();
  }

  @Test
  @DisplayName("calls no unobserved member healthy. Only a condition's status changes its time")
  void unseen() {
    EtcdClusterStatus status = next(StatusReport.leftAlone(Reason.INVALID_SPEC, "spec.tls"), 5);
    assertThat(status.members).hasSize(3).noneMatch(it -> it.isHealthy);
    assertThat(first.members).allMatch(it -> it.isHealthy);
    assertThat(status.conditions.get(0).getLastTransitionTime()).isEqualTo("2026-01-31T12:00:05Z");
    assertThat(status.conditions.get(1))
        .extracting("type", "lastTransitionTime", "message", "observedGeneration")
        .containsExactly("Progressing", "2026-01-31T12:00:04Z", "spec.tls", 5L);
    assertThat(status.conditions.subList(3, 6)).isEqualTo(first.conditions.subList(3, 6));
  }

  @Test
  @DisplayName("is patched only where it changed, never in the record. A removed field is null")
  void patch() {
    first.recovery = new RecoveryStatus();
    assertThat(changes(first, next(healthy().report(), 4))).isEmpty();
    JsonNode patch = changes(first, next(Turns.lost(RecoveryRecord.empty()).report(), 4));
    assertThat(patch.fieldNames())
        .toIterable()
        .containsOnly(
            "conditions", "leaderID", "memberCount", "members", "currentVersion", "explanation");
    assertThat(patch.get("leaderID").isNull()).isTrue();
    var failed = Map.of("backup", Map.of("failures", 3, "pod", "a"));
    assertThat(changes(failed, Map.of("backup", Map.of("pod", "b"))))
        .isEqualTo(Serialization.unmarshal("backup: {failures: null, pod: b}", JsonNode.class));
  }

  @Test
  @DisplayName("loses a field that was removed deep inside of it")
  void deepRemoval() {
    var before = Map.of("backup", Map.of("latest", Map.of("destination", Map.of("s3", "old"))));
    var after = Map.of("backup", Map.of("latest", Map.of("destination", Map.of("gcs", "new"))));

    assertThat(changes(before, after).at("/backup/latest/destination"))
        .hasToString("{\"s3\":null,\"gcs\":\"new\"}");
  }

  @Test
  @DisplayName("keeps its backups, but not their schedule, while the manifest has no spec.backup")
  void backupsAreKept() {
    first.backup = new BackupStatus();
    first.backup.latest = stored("latest.db.gz");
    first.backup.earlier = List.of(stored("earlier.db.gz"));
    first.backup.nextAt = "2026-01-31T13:00:00Z";

    BackupStatus kept = next(healthy().report(), 5).backup;

    assertThat(kept.latest.file).isEqualTo("latest.db.gz");
    assertThat(kept.earlier).map(one -> one.file).containsExactly("earlier.db.gz");
    assertThat(kept.nextAt).isNull();
  }

  private static BackupStatus.Stored stored(String file) {
    BackupStatus.Stored backup = new BackupStatus.Stored();
    backup.file = file;
    backup.takenAt = "2026-01-31T12:00:00Z";
    return backup;
  }

  private static JsonNode changes(Object before, Object after) {
    return StatusWriter.changes(JSON.valueToTree(before), JSON.valueToTree(after));
  }

  /** Each generation is a second later. */
  private EtcdClusterStatus next(StatusReport report, long generation) {
    cluster.getMetadata().setGeneration(generation);
    var now = Turns.AT.plusSeconds(generation).plusMillis(500);
    cluster.setStatus(new NextStatus(cluster, report, now).make());
    return cluster.getStatus();
  }
}
