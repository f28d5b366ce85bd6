package dev.requorum.fabric8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import dev.requorum.fabric8.backup.BackupPodSettings;
import dev.requorum.fabric8.backup.Fabric8BackupSource;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneRestorationWorld;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.FetchResult;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("L01")
@DisplayName("The pod that tops up a survivor")
class Fabric8TopUpTest {

  private static final String TIMELINE = "etcd/demo.log/uid/first/";
  private static final String ENDED =
      "status: {phase: %s, initContainerStatuses: [{name: top-up, state: {terminated: {exitCode: %d, message: %s}}}]}";

  private final ControlPlaneRestorationWorld world = new ControlPlaneRestorationWorld();
  private final ClusterRef cluster = world.workloads().cluster(2);
  private final Kubectl kubectl = new Kubectl(cluster);

  @BeforeEach
  void nobodyRuns() {
    world.workloads().workload().resize(cluster, set(), new OrdinalWindow(1, 0));
    world.workloads().settle(cluster);
  }

  @Test
  @DisplayName(
      "only reads the claim, starts without its Secrets, and says what it added or why it failed")
  void topsUp() {
    Restoration restoration = restoration("secretRef: {name: s3}", "logs");
    assertThat(restoration.log(cluster).value().orElseThrow()).isPresent();

    assertThat(restore(restoration, order()).topsUp()).isTrue();

    PodSpec pod = kubectl.pod("demo-restore").require().getSpec();
    Container topUp = Iterables.getLast(pod.getInitContainers());
    assertThat(topUp.getArgs().get(1))
        .contains(TIMELINE, "/var/lib/etcd/member/snap/db", "/drain/db");
    assertThat(topUp.getVolumeMounts())
        .filteredOn("name", "etcd-data")
        .extracting("readOnly")
        .containsExactly(true);
    assertThat(topUp.getEnv()).extracting("name").containsExactly("POD_NAME");
    assertThat(topUp.getEnvFrom()).extracting("secretRef.optional").containsExactly(true);
    assertThat(pod.getVolumes())
        .filteredOn(one -> one.getSecret() != null)
        .extracting("secret.optional")
        .containsExactly(true);
    assertThat(pod.getContainers().get(0).getArgs())
        .contains(TaskPaths.SNAPSHOT, "--skip-hash-check=true");

    var added =
        Optional.of(
            new Replayed(47, Optional.of(Instant.EPOCH), Optional.empty(), OptionalLong.of(42)));
    Kubectl.patch(
        kubectl.pod("demo-restore"),
        ENDED,
        "Pending",
        0,
        TaskJson.write(TaskJson.write(new FetchResult(added))));
    assertThat(view(restoration).replayed()).isEqualTo(added);

    Kubectl.patch(kubectl.pod("demo-restore"), ENDED, "Failed", 3, "out of memory");
    assertThat(view(restoration).cause()).isEqualTo(RestoreView.Cause.TOP_UP_FAILED);
  }

  @ParameterizedTest(name = "{0}, bucket {1}")
  @CsvSource({"'serviceAccountName: Not_Valid', logs", "'secretRef: {name: s3}', forgotten"})
  @DisplayName("is left to another order if Kubernetes refuses it, or no way to the log is known:")
  void without(String identity, String bucketOfLog) {
    Restoration restoration = restoration(identity, bucketOfLog);
    assertThat(restoration.rehearseRestore(cluster, order()).value().orElseThrow()).isPresent();
    assertThatThrownBy(() -> restore(restoration, order())).isInstanceOf(PortRefusal.class);

    assertThat(restore(restoration, order().withoutTopUp()))
        .extracting(RestoreView::topsUp, RestoreView::drains)
        .containsExactly(false, true);

    assertThat(kubectl.pod("demo-restore").require().getSpec().getContainers().get(0).getArgs())
        .contains("/drain/db");
  }

  @Test
  @DisplayName(
      "is not needed for a backup. A pod that finds no log after one says which revision it has")
  void backupWithoutLog() {
    restore(restoration("secretRef: {name: s3}", "forgotten"), order().withoutTopUp());
    var backup =
        new BackupDescription(
            1, "etcd", "demo", "uid", "a.db.gz", Instant.EPOCH, 7, "v3.6.16", 9, 5, "ab", 7);

    Kubectl.patch(
        kubectl.pod("demo-restore"),
        ENDED.replace("top-up", TaskCommands.FETCH_BACKUP),
        "Pending",
        0,
        TaskJson.write(TaskJson.write(backup)));

    assertThat(view(world.restoration()).replayed())
        .contains(new Replayed(7, Optional.empty(), Optional.empty()));
  }

  private Restoration restoration(String identity, String bucketOfLog) {
    var settings = BackupPodSettings.of(kubectl.etcdCluster().require(), bucket("logs", identity));
    String location = BackupPlaces.of(bucket(bucketOfLog, identity)).location();
    var log = new LogRecord.Chain(TIMELINE, location, Instant.EPOCH, 7, 45, Instant.EPOCH, false);
    var known =
        new Fabric8BackupSource.Known(BackupRecord.empty(), settings, List.of(), Optional.of(log));
    var client = ControlPlane.shared().operator();
    return new Fabric8Restoration(
        client,
        "operator:1",
        new Fabric8BackupSource(client, "operator:1", any -> Optional.of(known)));
  }

  private static DestinationSpec bucket(String name, String identity) {
    return Manifests.parse(
        DestinationSpec.class, "provider: s3, s3: {bucket: %s}, %s", name, identity);
  }

  private RestoreOrder order() {
    return new RestoreOrder(
        "demo-1",
        kubectl.claim("demo-1").get().getMetadata().getUid(),
        Optional.empty(),
        "i-1",
        Optional.of(new RestoreOrder.NewCluster("t", URI.create("http://m:2380"), 7)),
        Optional.empty(),
        true,
        Optional.empty(),
        Optional.of(TIMELINE),
        OptionalLong.empty());
  }

  private RestoreView restore(Restoration restoration, RestoreOrder order) {
    assertThat(restoration.restore(cluster, set(), order).isDone()).isTrue();
    return view(restoration);
  }

  private RestoreView view(Restoration restoration) {
    return restoration.find(cluster).value().orElseThrow().orElseThrow();
  }

  private StatefulSetView set() {
    return StatefulSets.view(kubectl.set().get());
  }
}
