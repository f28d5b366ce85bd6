package dev.requorum.fabric8;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneRestorationWorld;
import dev.requorum.fabric8.internal.ClaimAnnotations;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreOrder.NewCluster;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.Workload;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S23")
@DisplayName("The restoration's objects on Kubernetes")
class Fabric8RestorationObjectsTest {

  private static final String INTO = "i-20260131-120000-1";

  private final KubernetesClient admin = ControlPlane.shared().admin();
  private final ControlPlaneRestorationWorld world = new ControlPlaneRestorationWorld();
  private final Restoration restoration = world.restoration();
  private final Workload workload = world.workloads().workload();
  private final ClusterRef cluster = world.workloads().cluster(2);

  @BeforeEach
  void nobodyRuns() {
    workload.resize(cluster, set(), new OrdinalWindow(1, 0));
    world.workloads().settle(cluster);
  }

  @Test
  @DisplayName("The pod runs etcdutl of the cluster's image once, on the survivor's claim")
  void spec() {
    assertThat(restore(Optional.of("i-1"), INTO).isDone()).isTrue();

    Pod pod = pod();
    assertThat(pod.getSpec().getRestartPolicy()).isEqualTo("Never");
    assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("system-cluster-critical");
    assertThat(pod.getSpec().getInitContainers()).isEmpty();
    assertThat(pod.getSpec().getContainers()).hasSize(1);
    Container container = pod.getSpec().getContainers().get(0);
    assertThat(container.getImage()).isEqualTo("gcr.io/etcd-development/etcd:v3.6.16");
    assertThat(container.getCommand()).containsExactly("/usr/local/bin/etcdutl");
    assertThat(container.getArgs())
        .containsExactly(
            "snapshot",
            "restore",
            "/var/lib/etcd/i-1/member/snap/db",
            "--skip-hash-check=true",
            "--data-dir=/var/lib/etcd/" + INTO,
            "--name=demo-1",
            "--initial-cluster=demo-1=http://m:2380",
            "--initial-advertise-peer-urls=http://m:2380",
            "--initial-cluster-token=t",
            "--bump-revision=7",
            "--mark-compacted");
    assertThat(container.getEnvFrom()).isEmpty();
    assertThat(container.getTerminationMessagePolicy()).isEqualTo("FallbackToLogsOnError");
    assertThat(container)
        .extracting("livenessProbe", "readinessProbe", "startupProbe")
        .containsOnlyNulls();
  }

  @Test
  @DisplayName("A copy is made by the operator's own image, as the user whose data it is")
  void copied() {
    assertThat(order(Optional.empty(), INTO, Optional.empty()).isDone()).isTrue();

    Container container = pod().getSpec().getContainers().get(0);
    assertThat(container.getImage()).isEqualTo(ControlPlaneRestorationWorld.OPERATOR);
    assertThat(container.getCommand()).isEmpty();
    assertThat(container.getArgs()).containsExactly("copy-directory", "/var/lib/etcd", ".", INTO);
    assertThat(container.getSecurityContext().getRunAsUser()).as("etcd's image").isZero();
  }

  @Test
  @DisplayName("The pod mounts the survivor's data, is no member, and goes with the StatefulSet")
  void volume() {
    restore(Optional.empty(), INTO);

    Pod pod = pod();
    Container container = pod.getSpec().getContainers().get(0);
    assertThat(container.getArgs()).contains("/var/lib/etcd/member/snap/db");
    assertThat(container.getVolumeMounts().get(0).getSubPathExpr()).isEqualTo("$(POD_NAME)");
    assertThat(container.getEnv())
        .filteredOn("name", "POD_NAME")
        .containsExactly(new EnvVar("POD_NAME", "demo-1", null));
    assertThat(pod.getSpec().getVolumes().get(0).getPersistentVolumeClaim().getClaimName())
        .isEqualTo("etcd-data-demo-1");
    assertThat(pod.getMetadata().getLabels())
        .doesNotContainKeys("app", "controller")
        .containsEntry("operator.etcd.io/restore", "demo");
    assertThat(pod.getOwnerReferenceFor(set().uid()).orElseThrow().getController()).isNull();
  }

  @Test
  @DisplayName("A restore that does not start says what its Events say")
  void missingSecret() {
    restore(Optional.empty(), INTO);
    create(
        Event.class,
        """
        metadata: {name: warning}
        involvedObject: {kind: Pod, namespace: %s, uid: %s}
        type: Warning
        reason: FailedMount
        message: secret s3 not found
        lastTimestamp: 2026-01-31T12:00:00Z
        """
            .formatted(cluster.namespace(), pod().getMetadata().getUid()));

    assertThat(restoration.find(cluster).value().orElseThrow().orElseThrow().detail())
        .isEqualTo("secret s3 not found");
  }

  @ParameterizedTest(name = "[{0}]")
  @ValueSource(strings = {"", ".", "..", "../i-1", "i-1/member", "/i-1", "-i", "I-1", "$(HOME)"})
  @DisplayName("What is no name of a directory is refused, to restore into and to restore from")
  void misnamed(String name) {
    assertThat(restore(Optional.empty(), name)).isInstanceOf(Outcome.Refused.class);
    assertThat(restore(Optional.of(name), INTO)).isInstanceOf(Outcome.Refused.class);
    assertThat(restoration.find(cluster).value().orElseThrow()).isEmpty();
  }

  @Test
  @DisplayName("A pod that merely has the name is neither taken for a restore, nor deleted")
  void stranger() {
    Pod theirs = createPod("name: demo-restore");

    assertThat(restoration.find(cluster).why().orElseThrow())
        .contains("demo-restore", "operator.etcd.io/restore=demo");
    assertThat(restore(Optional.empty(), INTO)).isInstanceOf(Outcome.Refused.class);
    assertThat(restoration.discard(cluster, theirs.getMetadata().getUid()).isDone()).isTrue();
    assertThat(pod().getMetadata().getDeletionTimestamp()).isNull();
  }

  @Test
  @DisplayName("A survivor that has ended is not waited for until its pod is deleted")
  void ended() {
    Pod survivor = createPod("name: demo-1, finalizers: [example.org/not-yet]");
    assertThat(restore(Optional.empty(), INTO)).isInstanceOf(Outcome.Refused.class);

    admin.pods().resource(survivor).withGracePeriod(0).delete();
    assertThat(restore(Optional.empty(), INTO)).isInstanceOf(Outcome.Refused.class);

    String ended =
        """
        {"status": {"phase": "Succeeded", "containerStatuses": [
          {"name": "etcd", "image": "etcd", "state": {"terminated": {"exitCode": 0}}}]}}
        """;
    admin.resource(survivor).subresource("status").patch(ended);
    assertThat(workload.observe(cluster).pod("demo-1")).isEmpty();
    assertThat(restore(Optional.empty(), INTO).isDone()).isTrue();
  }

  @Test
  @DisplayName("Marks leave the labels and annotations of others as they are")
  void marksBesideOthers() {
    PersistentVolumeClaim before = annotate("example.org/note", "keep me");

    assertThat(mark(restoration).isDone()).isTrue();

    assertThat(claim().getMetadata().getLabels()).isEqualTo(before.getMetadata().getLabels());
    assertThat(claim().getMetadata().getAnnotations())
        .containsOnly(
            Map.entry("example.org/note", "keep me"), Map.entry(ClaimAnnotations.DIRECTORY, INTO));
  }

  @Test
  @Tag("S06")
  @DisplayName("A claim that somebody changes between read and write is not marked")
  void overtaken() {
    Runnable somebody = () -> annotate(ClaimAnnotations.MEMBER, "7");
    try (KubernetesClient overtaken = ControlPlane.shared().operatorOvertakenBy(somebody)) {
      assertThat(mark(new Fabric8Restoration(overtaken, "no image")))
          .isInstanceOf(Outcome.Refused.class);
    }

    assertThat(claim().getMetadata().getAnnotations())
        .containsEntry(ClaimAnnotations.MEMBER, "7")
        .doesNotContainKey(ClaimAnnotations.DIRECTORY);
  }

  @Test
  @DisplayName("A claim's capacity is seen in bytes, and a garbled mark keeps nobody from looking")
  void look() {
    PersistentVolumeClaim bound = annotate(ClaimAnnotations.KEPT, "????");
    bound.getStatus().setCapacity(Map.of("storage", new Quantity("64Mi")));
    admin.persistentVolumeClaims().resource(bound).updateStatus();

    var volume = workload.observe(cluster).volume("demo-1").orElseThrow();

    assertThat(volume.capacity()).hasValue(64L << 20);
    assertThat(ClaimAnnotations.readable(volume.marks())).isFalse();
    assertThat(volume.marks().kept()).isNotEmpty();
  }

  private Pod createPod(String metadata) {
    String spec = "spec: {containers: [{name: etcd, image: etcd}]}";
    return create(Pod.class, "metadata: {%s}\n%s".formatted(metadata, spec));
  }

  private <T extends HasMetadata> T create(Class<T> kind, String yaml) {
    T object = Serialization.unmarshal(yaml, kind);
    return admin.resource(object).inNamespace(cluster.namespace()).create();
  }

  private PersistentVolumeClaim annotate(String key, String value) {
    PersistentVolumeClaim live = claim();
    live.getMetadata().setAnnotations(Map.of(key, value));
    return admin.resource(live).update();
  }

  private Outcome mark(Restoration port) {
    VolumeMarks marks = new VolumeMarks(Optional.of(INTO), Optional.empty(), List.of());
    return port.mark(
        cluster, List.of(new VolumeMark("demo-1", claim().getMetadata().getUid(), marks)));
  }

  private Outcome restore(Optional<String> from, String into) {
    NewCluster next = new NewCluster("t", URI.create("http://m:2380"), 7);
    return order(from, into, Optional.of(next));
  }

  private Outcome order(Optional<String> from, String into, Optional<NewCluster> next) {
    String uid = claim().getMetadata().getUid();
    return restoration.restore(cluster, set(), new RestoreOrder("demo-1", uid, from, into, next));
  }

  private Pod pod() {
    return admin.pods().inNamespace(cluster.namespace()).withName("demo-restore").require();
  }

  private PersistentVolumeClaim claim() {
    var claims = admin.persistentVolumeClaims().inNamespace(cluster.namespace());
    return claims.withName("etcd-data-demo-1").require();
  }

  private StatefulSetView set() {
    return workload.observe(cluster).statefulSet().value().flatMap(s -> s).orElseThrow();
  }
}
