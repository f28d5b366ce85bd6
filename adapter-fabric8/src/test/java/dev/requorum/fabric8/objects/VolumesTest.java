package dev.requorum.fabric8.objects;

import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.Backup;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A PersistentVolume")
@Tag("unit")
class VolumesTest {

  private static final Backup AT_NOON =
      new Backup("demo/1", Instant.parse("2026-01-31T12:00:00Z"), 7);

  @ParameterizedTest
  @CsvSource({
    "etcd,  etcd-data-demo-4,  Bound,    2026-01-31T11:00:00Z, true",
    "etcd,  etcd-data-demo-4,  Released, 2026-01-31T11:00:00Z, false",
    "etcd,  etcd-data-demo-4,  Released, 2026-01-31T13:00:00Z, true",
    "etcd,  etcd-data-demo-4,  Released, null,                 true",
    "etcd,  etcd-data-other-0, Bound,    2026-01-31T11:00:00Z, false",
    "other, etcd-data-demo-4,  Bound,    2026-01-31T11:00:00Z, false",
  })
  @DisplayName("of a member's claim was used since a backup, unless it was released before")
  void usedSince(String namespace, String claim, String phase, String since, boolean used) {
    String manifest =
        """
        metadata: {name: disk}, spec: {claimRef: {namespace: %s, name: %s, uid: claim}},
        status: {phase: %s, lastPhaseTransitionTime: %s}
        """;
    var volume = parse(PersistentVolume.class, manifest, namespace, claim, phase, since);

    var remains = Volumes.remaining(AT_NOON, new ClusterRef("etcd", "demo"), List.of(volume));

    assertThat(remains.usedSince().contains("claim")).isEqualTo(used);
  }

  @ParameterizedTest
  @CsvSource({"09, false", "11, true", "13, false"})
  @DisplayName("is noted if it was released between a backup at ten and the end of its log at noon")
  void releasedDuringLog(String hour, boolean noted) {
    String manifest =
        """
        metadata: {name: disk}, spec: {claimRef: {namespace: etcd, name: etcd-data-demo-4, uid: claim}},
        status: {phase: Released, lastPhaseTransitionTime: 2026-01-31T%s:00:00Z}
        """;
    var volume = parse(PersistentVolume.class, manifest, hour);
    var withLog = new Backup("demo/20260131T100000Z-3.db.gz", AT_NOON.takenAt(), 7);

    var remains = Volumes.remaining(withLog, new ClusterRef("etcd", "demo"), List.of(volume));

    assertThat(remains.releasedDuringLog().contains("claim")).isEqualTo(noted);
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "no, 1"})
  @DisplayName("is left out if a human says that its data is lost")
  void dataLost(String said, int left) {
    var volume =
        parse(
            PersistentVolume.class,
            "metadata: {name: pvc-1, annotations: {operator.etcd.io/data-lost: '%s'}}, spec: {}",
            said);

    assertThat(
            Volumes.remaining(AT_NOON, new ClusterRef("etcd", "demo"), List.of(volume)).volumes())
        .hasSize(left);
  }
}
