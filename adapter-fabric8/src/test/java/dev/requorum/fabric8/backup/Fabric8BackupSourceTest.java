package dev.requorum.fabric8.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.BackupSource;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A backup in the record")
class Fabric8BackupSourceTest {

  private static final String PROXY = "proxy: 'http://me:hush@proxy:3128'";

  private final ClusterRef cluster = Kubectl.newCluster();
  private final StoredBackup backup =
      new StoredBackup(
          new Backup("a.db.gz", Instant.EPOCH, 7),
          Optional.of(BackupPlaces.of(bucket("old", "first"))),
          "v3.6.16",
          1,
          OptionalLong.empty(),
          new StoredBackup.Comparison(Optional.of("hashes differ"), true, List.of()));

  @Test
  @DisplayName(
      "is fetched from its own bucket after the manifest has named another one, and its copy from the new one")
  void moved() {
    BackupSource source = source(bucket("new", "second"));

    assertThat(fetching(source, "a.db.gz")).contains("bucket old", "Secret first", "hush");
    assertThat(fetching(source, source.copies(cluster).get("a.db.gz")))
        .contains("bucket new", "Secret second")
        .doesNotContain("copy:");
  }

  @Test
  @DisplayName("is fetched with the Secret that the manifest names for its bucket now")
  void renewedKeys() {
    BackupSource source = source(bucket("old", "renewed"));

    assertThat(fetching(source, "a.db.gz")).contains("bucket old", "Secret renewed");
    assertThat(source.copies(cluster)).isEmpty();
  }

  @Test
  @DisplayName("is offered with the doubt that its pod reported")
  void doubtful() {
    BackupSource source = source(bucket("old", "first"));

    assertThat(source.all(cluster)).containsExactly(backup.backup());
    assertThat(source.doubtful(cluster)).containsExactly("a.db.gz");
  }

  @Test
  @DisplayName("is not said to be beyond doubt when backups have been turned off")
  void turnedOff() {
    var source =
        new Fabric8BackupSource(
            ControlPlane.shared().operator(), "operator:1", any -> Optional.empty());

    assertThat(source.all(cluster)).isEmpty();
    assertThatThrownBy(() -> source.doubtful(cluster)).isInstanceOf(PortFailure.class);
  }

  @Test
  @DisplayName("does not have the password of its proxy")
  void noPassword() {
    assertThat(backup.place().orElseThrow().toString())
        .contains("proxy:3128")
        .doesNotContain("hush");
  }

  private BackupSource source(DestinationSpec manifest) {
    var settings = BackupPodSettings.of(new Kubectl(cluster).etcdCluster().require(), manifest);
    var known =
        new Fabric8BackupSource.Known(BackupRecord.empty().withBackups(List.of(backup)), settings);
    return new Fabric8BackupSource(
        ControlPlane.shared().operator(), "operator:1", any -> Optional.of(known));
  }

  private String fetching(BackupSource source, String name) {
    PodSpec restore =
        Manifests.parse(PodSpec.class, "containers: [{name: restore, image: 'etcd:v3.6.16'}]");
    return source.fetching(cluster, name, restore).getInitContainers().toString();
  }

  private static DestinationSpec bucket(String name, String secret) {
    return Manifests.parse(
        DestinationSpec.class,
        "provider: s3, s3: {bucket: %s}, secretRef: {name: %s}, %s",
        name,
        secret,
        PROXY);
  }
}
