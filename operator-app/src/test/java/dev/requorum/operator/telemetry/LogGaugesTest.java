package dev.requorum.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The gauges of a continuous log")
@Tag("unit")
class LogGaugesTest {
  @Test
  @DisplayName("say how late it is, when it was last proven, and that a backup has found it broken")
  void proof() {
    EtcdCluster cluster =
        Serialization.unmarshal(
            """
        apiVersion: operator.etcd.io/v1alpha1
        kind: EtcdCluster
        metadata: {namespace: etcd, name: demo}
        spec: {size: 3, backup: {continuous: {every: 5s}, destination: {provider: s3}}}
        status:
          backup:
            log: {provenAt: "1970-01-01T00:00:07Z", provenRevision: 5, snapshotDueAfter: "1969-12-31T23:59:00Z"}
            latest:
              file: a.db.gz
              takenAt: "1970-01-01T00:01:00Z"
              logProof: {result: Broken, after: 5, at: "1970-01-01T00:01:01Z"}
        """,
            EtcdCluster.class);
    ClusterGauges gauges = new ClusterGauges(Instant.EPOCH);

    gauges.measure(cluster, Optional.empty(), Optional.empty(), Map.of());

    assertThat(gauges.collect().stream().map(GaugeSnapshot.class::cast))
        .map(one -> one.getMetadata().getName() + " " + one.getDataPoints().get(0).getValue())
        .contains(
            "requorum_log_proven_timestamp_seconds 7.0",
            "requorum_log_proof_failing 1.0",
            "requorum_log_overdue_seconds 55.0");
  }
}
