package dev.requorum.fabric8;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneRestorationWorld;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.Backup;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S23")
@DisplayName("The restore of a backup from a claim, on Kubernetes")
class RestoreTroubleTest implements BackupSource {

  private static final int DAMAGED = 65;
  private static final String NO_ROOM = "0/2 nodes are available: 2 Insufficient memory";
  private static final String IN_ZONE =
      """
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
        {key: topology.kubernetes.io/zone, operator: In, values: [%s]}]}]}}
      """;

  private final ControlPlaneRestorationWorld world = new ControlPlaneRestorationWorld();
  private final Restoration restoration =
      new Fabric8Restoration(ControlPlane.shared().operator(), "no-image", this);
  private final ClusterRef cluster = world.workloads().cluster(2);
  private final Kubectl kubectl = new Kubectl(cluster);

  @BeforeEach
  void podIsCreated() {
    Workload workload = world.workloads().workload();
    workload.resize(cluster, set(), new OrdinalWindow(0, 0));
    workload.writeInitialCluster(
        cluster, workload.observe(cluster).told(), InitialCluster.sealed());
    world.workloads().settle(cluster);
    var anew = new RestoreOrder.NewCluster("t", URI.create("http://m:2380"), 7);
    var order =
        new RestoreOrder(
            "demo-0", claimUid(), Optional.empty(), "i-1", Optional.of(anew), Optional.of("b"));
    assertThat(restoration.restore(cluster, set(), order).isDone()).isTrue();
  }

  @Test
  @DisplayName(
      "says whether the scheduler, or the zone of an empty claim, keeps its pod from running")
  void unschedulable() {
    assertThat(view().stuckSince()).isEmpty();

    patch(
        kubectl.pod("demo-restore"),
        "status: {conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: '%s'}]}",
        NO_ROOM + ". preemption: 0/2 nodes are available: 2 No preemption victims found.");
    assertTrouble(Cause.UNSCHEDULABLE, NO_ROOM);
    assertThat(view().stuckSince())
        .map(Object::toString)
        .contains(kubectl.pod("demo-restore").get().getMetadata().getCreationTimestamp());

    putClaimsInDifferentZones();
    String apart = "no schedulable node can mount claim etcd-data-demo-0 and also claim backups";
    assertTrouble(Cause.EMPTY_VOLUME_MISPLACED, apart);

    patch(kubectl.claim("demo-0"), "metadata: {annotations: {operator.etcd.io/member: ab}}");
    assertTrouble(Cause.UNSCHEDULABLE, apart);
  }

  @Test
  @DisplayName("blames the member's volume only if the container that writes to it found no space")
  void failed() {
    failFetch(1, "No space left on device");
    assertTrouble(Cause.OTHER, "No space left on device");

    failFetch(DAMAGED, "it was damaged");
    assertTrouble(Cause.BACKUP_DAMAGED, "it was damaged");

    failFetch(0, "");
    world.fail(cluster, "write db: no space left on device");
    assertTrouble(Cause.VOLUME_FULL, "write db: no space left on device");
  }

  @Test
  @Tag("S06")
  @DisplayName("keeps a claim that is marked after it was checked")
  void markedMeanwhile() {
    Runnable rebuild =
        () ->
            patch(
                kubectl.claim("demo-0"), "metadata: {annotations: {operator.etcd.io/member: ab}}");

    try (var overtaken = ControlPlane.shared().operatorOvertakenBy(rebuild)) {
      Outcome outcome =
          new Fabric8Restoration(overtaken, "no-image")
              .discardEmptyVolume(cluster, set(), "demo-0", claimUid());
      assertThat(outcome.isDone()).isFalse();
    }

    assertThat(kubectl.claim("demo-0").get().isMarkedForDeletion()).isFalse();
  }

  @Test
  @DisplayName("keeps the PersistentVolume of a claim that it discards")
  void keepsVolume() {
    String volume = kubectl.claim("demo-0").get().getSpec().getVolumeName();

    Outcome outcome = restoration.discardEmptyVolume(cluster, set(), "demo-0", claimUid());

    assertThat(outcome.isDone()).isTrue();
    assertThat(world.workloads().keeps(volume)).isTrue();
  }

  @Test
  @DisplayName("says when the API server has created its pod")
  void made() {
    assertThat(view().made())
        .map(Object::toString)
        .contains(kubectl.pod("demo-restore").get().getMetadata().getCreationTimestamp());
  }

  private void putClaimsInDifferentZones() {
    String zoneOf = "node-of-" + cluster.namespace() + "-demo-";
    String own = kubectl.claim("demo-0").get().getSpec().getVolumeName();
    var volumes = ControlPlane.shared().admin().persistentVolumes();
    patch(volumes.withName(own), "spec: {%s}", IN_ZONE.formatted(zoneOf + 0));
    String disk = "backups-" + cluster.namespace();
    kubectl
        .draft(
            PersistentVolume.class,
            disk,
            "spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /b}, %s}",
            IN_ZONE.formatted(zoneOf + 1))
        .create();
    kubectl
        .draft(
            PersistentVolumeClaim.class,
            "backups",
            "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: %s}",
            disk)
        .create();
  }

  private void failFetch(int exitCode, String words) {
    patch(
        kubectl.pod("demo-restore"),
        "status: {phase: Failed, initContainerStatuses: [{name: fetch, state: {terminated: {exitCode: %d, message: '%s'}}}]}",
        exitCode,
        words);
  }

  private RestoreView view() {
    return restoration.find(cluster).value().orElseThrow().orElseThrow();
  }

  private void assertTrouble(Cause cause, String detail) {
    assertThat(view())
        .extracting(RestoreView::cause, RestoreView::detail)
        .containsExactly(cause, detail);
  }

  private String claimUid() {
    return kubectl.claim("demo-0").get().getMetadata().getUid();
  }

  private StatefulSetView set() {
    return StatefulSets.view(kubectl.set().get());
  }

  @Override
  public Optional<Backup> newest(ClusterRef of) {
    return Optional.empty();
  }

  @Override
  public PodSpec fetching(ClusterRef of, String backup, PodSpec pod) {
    return new PodSpecBuilder(pod)
        .addNewVolume()
        .withName("backups")
        .withNewPersistentVolumeClaim("backups", null)
        .endVolume()
        .build();
  }

  @Override
  public Cause causeOf(int exitCode) {
    return exitCode == DAMAGED ? Cause.BACKUP_DAMAGED : Cause.OTHER;
  }
}
