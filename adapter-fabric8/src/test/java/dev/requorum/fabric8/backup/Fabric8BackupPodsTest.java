package dev.requorum.fabric8.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupPods;
import dev.requorum.ports.backup.BackupPodsContract;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupWorld;
import dev.requorum.ports.backup.LogCheck;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.StoreResult;
import io.fabric8.kubernetes.api.model.Binding;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pods of backups keep the contract of their port on a real API server")
class Fabric8BackupPodsTest extends BackupPodsContract implements BackupWorld {

  private static final String POD =
      "spec: {nodeName: silent, containers: [{name: etcd, image: 'etcd:v3.6.16'}]}";
  private static final String ENDED =
      "status: {containerStatuses: [{name: make-backup, state: {terminated: {exitCode: %d, message: %s}}}]}";

  private static final BackupDescription FILE =
      new BackupDescription(
          1, "etcd", "demo", "uid", "a.db.gz", Instant.EPOCH, 7, "v3.6.16", 9, 5, "ab", 7);

  private final ClusterRef cluster = Kubectl.newCluster();
  private final Kubectl kubectl = new Kubectl(cluster);
  private final DestinationSpec destination =
      Manifests.parse(DestinationSpec.class, "provider: volume, volume: {claimName: backups}");

  @Override
  protected BackupWorld world() {
    kubectl.draft(Pod.class, "demo-0", POD).create();
    return this;
  }

  @Override
  public BackupPods pods() {
    var settings = BackupPodSettings.of(kubectl.etcdCluster().require(), destination);
    return new Fabric8BackupPods(ControlPlane.shared().operator(), "operator:1", any -> settings);
  }

  @Override
  public ClusterRef cluster() {
    return cluster;
  }

  @Override
  public BackupPlace place() {
    return BackupPlaces.of(destination);
  }

  @Override
  public void refusePods() {
    var namespace = ControlPlane.shared().admin().namespaces().withName(cluster.namespace());
    Kubectl.patch(
        namespace, "metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}");
    Kubectl.awaitRefusal(kubectl.draft(Pod.class, "trial", POD), "PodSecurity");
  }

  @Override
  public void succeed() {

    end(0, TaskJson.write(new StoreResult(FILE, "")));
  }

  @Override
  public void fail() {
    end(1, "the bucket does not exist");
  }

  private void end(int exitCode, String message) {
    Kubectl.patch(kubectl.pod("demo-backup"), ENDED, exitCode, TaskJson.write(message));
  }

  @Override
  public void evict() {
    kubectl.draft(Binding.class, "demo-backup", "target: {kind: Node, name: silent}").create();
    kubectl.pod("demo-backup").withGracePeriod(30).delete();
  }

  @Test
  @DisplayName("A pod that is not the cluster's is no try, and is left alone")
  void podOfAnotherOwner() {
    kubectl.draft(Pod.class, "demo-backup", POD).create();

    assertThatThrownBy(() -> pods().find(cluster))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining("belongs to no controller");
  }

  @Test
  @DisplayName("A backup counts although its pod was killed while it proved the log")
  void killedInProof() {
    var former =
        new StoredBackup(
            new Backup("former.db.gz.age", Instant.EPOCH, 3),
            Optional.of(place()),
            "v3.6.16",
            1,
            OptionalLong.of(9),
            StoredBackup.Comparison.AGREED,
            Optional.of("former-key"),
            Optional.of("t/"));
    var check = new LogCheck(former, 5, Duration.ofSeconds(5));
    pods()
        .start(
            cluster,
            new BackupOrder(
                Instant.EPOCH,
                place(),
                Duration.ofDays(1),
                Duration.ofHours(1),
                List.of("demo-0"),
                Map.of("demo-0", URI.create("http://demo-0:2379")),
                9,
                List.of(),
                Optional.of("t/"),
                Optional.of(check)));
    Container last = kubectl.pod("demo-backup").require().getSpec().getContainers().get(0);
    assertThat(last.getArgs().get(1))
        .contains("former.db.gz.age", "/age-keys/former-key")
        .doesNotContain("\"key\":{");
    assertThat(last.getVolumeMounts())
        .map(VolumeMount::getMountPath)
        .contains("/age-keys/former-key");
    var proof = new LogProof(LogProof.Result.NOT_PROVEN, 3, Instant.EPOCH, Optional.of("killed"));

    end(137, TaskJson.write(new StoreResult(FILE, "").with(proof)));

    assertThat(pods().find(cluster).orElseThrow().progress())
        .isInstanceOfSatisfying(
            BackupTry.Stored.class,
            stored -> assertThat(stored.backup().logProof()).contains(proof));
  }

  @Test
  @DisplayName("A try says what the comparison found, and why old backups stay")
  void comparison() {
    String result =
        """
        {"backup":
          {"format": 1, "namespace": "etcd", "cluster": "demo", "uid": "u", "file": "u/1-7.db.gz",
           "takenAt": "2026-01-01T00:00:00Z", "revision": 7, "etcdVersion": "v3.6.16",
           "databaseBytes": 20480, "fileBytes": 512, "sha256": "ab", "hash": 7,
           "notCompared": "demo-1 did not answer", "corruptMembers": ["demo-2"]},
         "notDeleted": "no right", "mayBeWrong": true}
        """;

    var stored = (BackupTry.Stored) BackupPodLook.stored(result, Optional.empty());

    assertThat(stored.backup().comparison())
        .isEqualTo(
            new StoredBackup.Comparison(
                Optional.of("demo-1 did not answer"), true, List.of("demo-2")));
    assertThat(stored.notDeleted()).contains("no right");
    assertThat(BackupPodLook.stored("killed", Optional.empty()))
        .isInstanceOf(BackupTry.Failed.class);
  }
}
