package dev.requorum.fabric8;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;
import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneRestorationWorld;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreOrder.NewCluster;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S23")
@DisplayName("The restoration's objects on Kubernetes")
class Fabric8RestorationObjectsTest {

  private static final Optional<NewCluster> ANEW =
      Optional.of(new NewCluster("t", URI.create("http://m:2380"), 7));

  private final ControlPlaneRestorationWorld world = new ControlPlaneRestorationWorld();
  private final Restoration restoration = world.restoration();
  private final Workload workload = world.workloads().workload();
  private final ClusterRef cluster = world.workloads().cluster(2);
  private final Kubectl kubectl = new Kubectl(cluster);
  private final Resource<PersistentVolumeClaim> claim = kubectl.claim("demo-1");

  @BeforeEach
  void nobodyRuns() {
    workload.resize(cluster, set(), new OrdinalWindow(1, 0));
    world.workloads().settle(cluster);
  }

  @Test
  @DisplayName("The pod runs etcdutl of the cluster's image once, on the survivor's claim")
  void spec() {
    assertThat(restore(Optional.of("i-1"), "i-2", ANEW).isDone()).isTrue();

    String container =
        """
        name: restore, image: gcr.io/etcd-development/etcd:v3.6.16, imagePullPolicy: IfNotPresent,
        command: [/usr/local/bin/etcdutl],
        args: [snapshot, restore, /var/lib/etcd/i-1/member/snap/db, --skip-hash-check=true,
          --data-dir=/var/lib/etcd/i-2, --name=demo-1, --initial-cluster=demo-1=http://m:2380,
          --initial-advertise-peer-urls=http://m:2380, --initial-cluster-token=t,
          --bump-revision=7, --mark-compacted],
        env: [{name: POD_NAME, value: demo-1}], resources: {},
        volumeMounts: [{name: etcd-data, mountPath: /var/lib/etcd, subPathExpr: $(POD_NAME)}],
        terminationMessagePolicy: FallbackToLogsOnError, terminationMessagePath: /dev/termination-log
        """;
    PodSpec spec = pod().getSpec();
    assertThat(spec.getContainers()).containsExactly(parse(Container.class, container));
    assertThat(spec.getInitContainers()).isEmpty();
    assertThat(spec.getRestartPolicy()).isEqualTo("Never");
    assertThat(spec.getPriorityClassName()).isEqualTo("system-cluster-critical");
    assertThat(spec.getVolumes())
        .extracting("persistentVolumeClaim.claimName")
        .containsExactly("etcd-data-demo-1");
  }

  @Test
  @Tag("D05")
  @DisplayName(
      "A log is drained by an etcd that has neither the claim nor a way to its peers, and a failure says why")
  void drained() {
    assertThat(restoreDraining().isDone()).isTrue();

    List<Container> steps = pod().getSpec().getInitContainers();
    assertThat(steps)
        .extracting(Container::getName)
        .containsExactly("prepare-drain", "drain", "finish-drain");
    assertThat(steps.get(0).getVolumeMounts())
        .filteredOn("name", "etcd-data")
        .extracting("readOnly")
        .containsExactly(true);
    assertThat(steps.get(1).getVolumeMounts()).extracting("name").containsExactly("scratch");
    assertThat(steps.get(1).getEnv()).extracting("name").contains("HTTP_PROXY", "HTTPS_PROXY");

    String ended = "{name: %s, state: {terminated: {exitCode: %d, message: '%s'}}}";
    Kubectl.patch(
        kubectl.pod("demo-restore"),
        "status: {phase: Failed, initContainerStatuses: [%s, %s]}",
        ended.formatted("drain", 143, "told to stop"),
        ended.formatted("finish-drain", TaskCommands.NOT_DRAINED, "etcd applied too little"));
    assertThat(restoration.find(cluster).value().orElseThrow().orElseThrow())
        .extracting(RestoreView::cause, RestoreView::detail)
        .containsExactly(RestoreView.Cause.DRAIN_FAILED, "etcd applied too little");
  }

  @ParameterizedTest(name = "room for {0}: {1}")
  @CsvSource({"2Gi, true", "1Gi, false"})
  @Tag("D05")
  @DisplayName("A pod that drains is accepted only if a quota has room for twice the member's 1Gi")
  void drainedWithinQuota(String room, boolean drains) {
    limitMemory("1Gi", room);

    assertThat(restoration.rehearseRestore(cluster, draining()).map(Optional::isEmpty))
        .isEqualTo(Fact.known(drains));
    RestoreOrder order = drains ? draining() : draining().withoutDraining();
    assertThat(restoration.restore(cluster, set(), order).isDone()).isTrue();

    assertThat(restoration.find(cluster).value().orElseThrow().orElseThrow())
        .extracting(RestoreView::directory, RestoreView::drains)
        .containsExactly("i-1", drains);
    assertThat(pod().getSpec().getContainers().get(0).getArgs())
        .contains(drains ? "/drain/db" : "/var/lib/etcd/member/snap/db");
  }

  @Test
  @Tag("D05")
  @DisplayName("If a quota has room only for a smaller pod, the restore fails with its refusal")
  void noRoomInQuota() {
    limitMemory("1Gi", "1Gi");

    assertThatThrownBy(this::restoreDraining)
        .isInstanceOf(PortRefusal.class)
        .hasMessageContainingAll("exceeded quota", "requested: limits.memory=2Gi");
    assertThat(restoration.find(cluster).value().orElseThrow()).isEmpty();
  }

  @Test
  @DisplayName("A copy is made by the operator's own image, as the user whose data it is")
  void copied() {
    assertThat(restore(Optional.empty(), "i-2", Optional.empty()).isDone()).isTrue();

    Container container = pod().getSpec().getContainers().get(0);
    assertThat(container.getImage()).isEqualTo(ControlPlaneRestorationWorld.OPERATOR);
    assertThat(container.getCommand()).isEmpty();
    assertThat(container.getArgs()).containsExactly("copy-directory", "/var/lib/etcd", ".", "i-2");
    assertThat(container.getSecurityContext().getRunAsUser()).as("etcd's image").isZero();
  }

  @Test
  @DisplayName("The pod is no member, goes with the StatefulSet, and says why it does not start")
  void pending() {
    restoreTop();
    kubectl.warn("demo-restore", "FailedMount", "secret s3 not found");
    String fetched = "{name: fetch, state: {terminated: {exitCode: 0}}}";
    Kubectl.patch(kubectl.pod("demo-restore"), "status: {initContainerStatuses: [%s]}", fetched);

    assertThat(pod().getSpec().getContainers().get(0).getArgs())
        .contains("/var/lib/etcd/member/snap/db");
    assertThat(pod().getMetadata().getLabels())
        .doesNotContainKeys("app", "controller")
        .containsEntry("operator.etcd.io/restore", "demo");
    assertThat(pod().getOwnerReferenceFor(set().uid()).orElseThrow().getController()).isNull();
    assertThat(restoration.find(cluster).value().orElseThrow().orElseThrow().detail())
        .isEqualTo("secret s3 not found");
  }

  @ParameterizedTest(name = "[{0}]")
  @ValueSource(strings = {"", ".", "..", "../i-1", "i-1/member", "/i-1", "-i", "I-1", "$(HOME)"})
  @DisplayName("What is no name of a directory is refused, to restore into and to restore from")
  void misnamed(String name) {
    assertThat(restore(Optional.empty(), name, ANEW).isDone()).isFalse();
    assertThat(restore(Optional.of(name), "i-2", ANEW).isDone()).isFalse();
    assertThat(restoration.find(cluster).value().orElseThrow()).isEmpty();
  }

  @Test
  @DisplayName("A pod that merely has the name is neither taken for a restore, nor deleted")
  void stranger() {
    Pod theirs = createPod("demo-restore");

    assertThat(restoration.find(cluster).why().orElseThrow())
        .contains("demo-restore", "operator.etcd.io/restore=demo");
    assertThat(restoreTop().isDone()).isFalse();
    assertThat(restoration.discard(cluster, theirs.getMetadata().getUid()).isDone()).isTrue();
    assertThat(pod().isMarkedForDeletion()).isFalse();
  }

  @Test
  @DisplayName("A survivor that has ended is not waited for until its pod is deleted")
  void ended() {
    createPod("demo-1");
    patch(kubectl.pod("demo-1"), "metadata: {finalizers: [example.org/not-yet]}");
    assertThat(restoreTop().isDone()).isFalse();

    kubectl.pod("demo-1").withGracePeriod(0).delete();
    assertThat(restoreTop().isDone()).isFalse();

    String etcd = "name: etcd, state: {terminated: {exitCode: 0}}";
    patch(kubectl.pod("demo-1"), "status: {phase: Succeeded, containerStatuses: [{%s}]}", etcd);
    assertThat(workload.observe(cluster).pod("demo-1")).isEmpty();
    assertThat(restoreTop().isDone()).isTrue();
  }

  @Test
  @Tag("S06")
  @DisplayName(
      "A claim that changes between read and write is not marked. Marks keep what others wrote")
  void marks() {
    Runnable somebody = () -> patch(claim, "metadata: {annotations: {example.org/note: keep me}}");
    try (var overtaken = ControlPlane.shared().operatorOvertakenBy(somebody)) {
      assertThat(mark(new Fabric8Restoration(overtaken, "no image")).isDone()).isFalse();
    }
    var before = claim.get().getMetadata();
    assertThat(before.getAnnotations()).containsOnlyKeys("example.org/note");

    assertThat(mark(restoration).isDone()).isTrue();
    assertThat(claim.get().getMetadata().getLabels()).isEqualTo(before.getLabels());
    assertThat(claim.get().getMetadata().getAnnotations())
        .isEqualTo(Map.of("example.org/note", "keep me", ClaimAnnotations.DIRECTORY, "i-2"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "The StatefulSet says when logins were taken back, and the order whether they are removed")
  void formerLogins(boolean ordered) {
    String time = "2026-01-31T11:55:00Z";
    patch(kubectl.set(), "metadata: {annotations: {%s: '%s'}}", StatefulSets.REVOKED_AT, time);
    String uid = claim.get().getMetadata().getUid();
    var order =
        new RestoreOrder("demo-1", uid, Optional.empty(), "i-1", ANEW, Optional.of("demo/1"))
            .withLoginsRevokedAt(set().loginsRevokedAt().filter(any -> ordered));

    assertThat(restoration.restore(cluster, set(), order).isDone()).isTrue();

    assertThat(pod().getSpec().toString().contains(time)).isEqualTo(ordered);
  }

  private Outcome mark(Restoration port) {
    VolumeMarks marks = new VolumeMarks(Optional.of("i-2"), Optional.empty(), List.of());
    String uid = claim.get().getMetadata().getUid();
    return port.mark(cluster, List.of(new VolumeMark("demo-1", uid, marks)));
  }

  private void limitMemory(String ofMember, String ofNamespace) {
    var limits = parse(ResourceRequirements.class, "limits: {memory: %s}", ofMember);
    kubectl
        .set()
        .unlock()
        .accept(
            set ->
                set.getSpec().getTemplate().getSpec().getContainers().get(0).setResources(limits));
    String hard = "hard: {limits.memory: %s}".formatted(ofNamespace);
    var quota = kubectl.draft(ResourceQuota.class, "team", "spec: {%s}", hard);
    quota.create();
    patch(quota, "status: {%s, used: {limits.memory: 0}}", hard);
    String large = "spec: {containers: [{name: a, image: a, resources: {limits: {memory: 1Ti}}}]}";
    Kubectl.awaitRefusal(kubectl.draft(Pod.class, "large", large), "exceeded quota");
  }

  private Outcome restoreDraining() {
    return restoration.restore(cluster, set(), draining());
  }

  private RestoreOrder draining() {
    String uid = claim.get().getMetadata().getUid();
    var order = new RestoreOrder("demo-1", uid, Optional.empty(), "i-1", ANEW);
    return Copy.with(order, "drains", true);
  }

  private Outcome restoreTop() {
    return restore(Optional.empty(), "i-2", ANEW);
  }

  private Outcome restore(Optional<String> from, String into, Optional<NewCluster> next) {
    String uid = claim.get().getMetadata().getUid();
    return restoration.restore(cluster, set(), new RestoreOrder("demo-1", uid, from, into, next));
  }

  private Pod createPod(String name) {
    return kubectl.draft(Pod.class, name, "spec: {containers: [{name: etcd, image: a}]}").create();
  }

  private Pod pod() {
    return kubectl.pod("demo-restore").require();
  }

  private StatefulSetView set() {
    return StatefulSets.view(kubectl.set().get());
  }
}
