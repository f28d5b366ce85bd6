package dev.requorum.fabric8;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;
import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneWorld;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.internal.DryRun;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadView;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The workload's objects on Kubernetes")
class Fabric8WorkloadObjectsTest {

  private final ControlPlaneWorld world = new ControlPlaneWorld();
  private final Workload workload = world.workload();
  private final ClusterRef cluster = world.cluster(2);
  private final Kubectl kubectl = new Kubectl(cluster);

  @Test
  @DisplayName("Without the right to list nodes, a look says so, and a pod can still be restarted")
  void nodesForbidden() {
    Workload blind = world.blindTo(WorkloadPart.NODES);

    assertThat(blind.observe(cluster).nodes().why().orElseThrow())
        .startsWith("list Nodes: nodes is forbidden")
        .contains("cannot list resource \"nodes\"");
    assertThat(blind.observe(cluster).nodesMayBeReadLater()).isFalse();
    assertThat(blind.restartPod(cluster, "demo-0", podUid()).isDone()).isTrue();
  }

  @Test
  @DisplayName("A pod that merely has the name of a member is neither restarted nor evicted")
  void stranger() {
    String spec = "spec: {containers: [{name: theirs, image: a}]}";
    String uid = kubectl.draft(Pod.class, "demo-7", spec).create().getMetadata().getUid();

    assertThat(workload.restartPod(cluster, "demo-7", uid).isDone()).isFalse();
    assertThat(workload.evictPod(cluster, "demo-7", uid).isDone()).isFalse();
    assertThat(kubectl.pod("demo-7").require().isMarkedForDeletion()).isFalse();
  }

  @Test
  @DisplayName("No volume is kept while its whole namespace is being deleted")
  void namespaceEnds() {
    VolumeView claim = workload.observe(cluster).volume("demo-0").orElseThrow();
    ControlPlane.shared().pauseControllers();
    ControlPlane.shared().admin().namespaces().withName(cluster.namespace()).delete();

    Await.until(
        "new objects are refused",
        Duration.ofMinutes(1),
        () -> DryRun.isNamespaceEnding(new ApiServer(ControlPlane.shared().operator()), cluster),
        () -> "they are accepted");

    assertThat(workload.keepVolume(cluster, claim.claim(), claim.uid()).isDone()).isFalse();
    assertThat(world.keeps(claim.persistentVolume().orElseThrow().name())).isFalse();
  }

  @Test
  @DisplayName("A look says when a claim was made")
  void claimMade() {
    String created = kubectl.claim("demo-0").require().getMetadata().getCreationTimestamp();

    assertThat(volume().made()).contains(Instant.parse(created));
  }

  @Test
  @DisplayName("A claim whose file system grows when it is mounted has its future size")
  void growsWhenMounted() {
    var claim = kubectl.claim("demo-0");
    patch(claim, "status: {capacity: {storage: 1}}");
    assertThat(volume().capacity()).hasValue(1);

    patch(claim, "status: {conditions: [{type: FileSystemResizePending, status: 'True'}]}");
    assertThat(volume().capacity()).hasValue(64L << 20);
  }

  @Test
  @DisplayName("A volume that its node does not find is told by the kubelet's Event, and replaced")
  void wipedDisk() {
    world.crash(cluster, "demo-0", "ContainerCreating");
    VolumeView before = volume();
    assertThat(before.is(Reach.MOUNTABLE)).isTrue();

    String message =
        "MountVolume.NewMounter initialization failed for volume \"a\" : path \"/a\" does not exist";
    kubectl.warn("demo-0", "FailedMount", message);

    assertThat(volume().is(Reach.NOT_FOUND)).isTrue();
    assertThat(workload.replaceVolume(cluster, "demo-0", before.uid()).isDone()).isTrue();
    assertThat(world.keeps(before.persistentVolume().orElseThrow().name())).isTrue();
  }

  @Test
  @DisplayName("A look says why the StatefulSet cannot create a claim and its pod, until it can")
  void refusedClaim() {
    String limit = "spec: {limits: [{type: PersistentVolumeClaim, min: {storage: 9Gi}}]}";
    var limits = kubectl.draft(LimitRange.class, "claims", limit);
    limits.create();
    String why = "minimum storage usage";
    Kubectl.awaitRefusal(smallClaim(kubectl), why);
    world.deletePodAndVolume(cluster, "demo-1");
    ControlPlane.shared().resumeControllers();

    Await.until(why, () -> Optional.of(look().whyDown("demo-1")).filter(is -> !is.startsWith(why)));
    assertThat(look().whyDown("demo-0")).isEmpty();

    limits.delete();
    world.settle(cluster);
    assertThat(look().causes()).isEmpty();
  }

  @Test
  @DisplayName("Without a claim template, a pod's volume is the shared claim, or else the pod")
  void otherStorage() {
    ClusterRef sharing = clusterOn("persistentVolumeClaim: {claimName: small}");
    String uid = smallClaim(new Kubectl(sharing)).create().getMetadata().getUid();
    world.settle(sharing);
    WorkloadView shared = workload.observe(sharing);
    assertThat(set(shared).storage()).isEqualTo(Storage.SHARED_CLAIM);
    assertThat(shared.volumes().value().orElseThrow())
        .containsExactly(
            new VolumeView("small", "demo-0", uid, true, false),
            new VolumeView("small", "demo-1", uid, true, false));

    WorkloadView ephemeral = workload.observe(clusterOn("emptyDir: {}"));
    assertThat(set(ephemeral).storage()).isEqualTo(Storage.EPHEMERAL);
    assertThat(ephemeral.volume("demo-0").orElseThrow().uid())
        .isEqualTo(ephemeral.pod("demo-0").orElseThrow().uid());
  }

  @Test
  @DisplayName("A pod or claim whose labels were removed is still seen")
  void withoutLabels() {
    var pod = patch(kubectl.pod("demo-0"), "metadata: {labels: null}");
    var claim = patch(kubectl.claim("demo-0"), "metadata: {labels: null}");

    assertThat(podUid()).isEqualTo(pod.getMetadata().getUid());
    assertThat(volume().uid()).isEqualTo(claim.getMetadata().getUid());
  }

  @Test
  @Tag("S13")
  @DisplayName("The EtcdCluster owns the state ConfigMap. Other labels stay, other variables go")
  void stateConfigMap() {
    workload.writeInitialCluster(cluster, look().told(), InitialCluster.sealed());
    patch(kubectl.state(), "metadata: {labels: {team: a}}, data: {ETCD_FORCE_NEW_CLUSTER: 'true'}");
    assertThat(look().told().orElseThrow().isSealed()).isFalse();

    workload.writeInitialCluster(cluster, look().told(), InitialCluster.sealed());

    var metadata = kubectl.state().get().getMetadata();
    assertThat(metadata.getOwnerReferences()).extracting("kind").containsExactly("EtcdCluster");
    assertThat(metadata.getLabels()).containsEntry("team", "a");
    assertThat(kubectl.state().get().getData())
        .containsOnlyKeys("ETCD_INITIAL_CLUSTER_STATE", "ETCD_INITIAL_CLUSTER", "ETCD_DATA_DIR");
  }

  @Test
  @Tag("S16")
  @DisplayName("The flag is seen and removed without its annotation, and in other spellings")
  void oddArming() {
    String etcd = "name: etcd, image: a, args: [-force-new-cluster, --force-new-cluster=true]";
    patch(kubectl.set(), "spec: {template: {spec: {containers: [{%s}]}}}", etcd);
    assertThat(set(look()).forceFlag()).isTrue();
    assertThat(set(look()).armedFor()).isEmpty();

    assertThat(workload.disarm(cluster, set(look())).isDone()).isTrue();

    assertThat(set(look()).armed()).isFalse();
    assertThat(world.restOfSpec(cluster).toString()).doesNotContain("force-new-cluster");
  }

  @Test
  @DisplayName(
      "A budget refuses an eviction and another volume. A pod with two budgets is restarted")
  void budgets() {
    kubectl.addBudget("demo", 2);
    var refused = (Outcome.Refused) workload.evictPod(cluster, "demo-0", podUid());
    assertThat(refused.why()).contains("budget demo needs 2 healthy pods");
    world.askForAnotherVolume(cluster, "demo-0");
    assertThat(workload.replaceVolume(cluster, "demo-0", volume().uid())).isEqualTo(refused);

    kubectl.addBudget("of-a-user", 2);
    assertThat(workload.evictPod(cluster, "demo-0", podUid()).isDone()).isTrue();
  }

  @Test
  @DisplayName("A pod is restarted without the right to evict, which earlier releases lack")
  void formerRoles() {
    kubectl.addBudget("demo", 2);
    Workload former = new Fabric8Workload(ControlPlane.shared().operatorWithout("pods/eviction"));

    assertThat(former.evictPod(cluster, "demo-0", podUid()).isDone()).isTrue();
  }

  private ClusterRef clusterOn(String source) {
    Volume data = parse(Volume.class, "name: etcd-data, " + source);
    return world.cluster(
        2,
        spec -> {
          spec.getVolumeClaimTemplates().clear();
          spec.getTemplate().getSpec().getVolumes().add(data);
        });
  }

  private static Resource<PersistentVolumeClaim> smallClaim(Kubectl kubectl) {
    String spec = "spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 64Mi}}}";
    return kubectl.draft(PersistentVolumeClaim.class, "small", spec);
  }

  private WorkloadView look() {
    return workload.observe(cluster);
  }

  private VolumeView volume() {
    return look().volume("demo-0").orElseThrow();
  }

  private String podUid() {
    return look().pod("demo-0").orElseThrow().uid();
  }

  private static StatefulSetView set(WorkloadView view) {
    return view.statefulSet().value().orElseThrow().orElseThrow();
  }
}
