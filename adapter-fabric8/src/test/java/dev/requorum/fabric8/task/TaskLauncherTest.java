package dev.requorum.fabric8.task;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.Fabric8DiskReader;
import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneRestorationWorld;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.URI;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The CPU request of a task pod, on a real API server,")
class TaskLauncherTest {
  private static final String UNSCHEDULABLE =
      "status: {conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: '0/1 nodes are available: 1 Insufficient %s.'}]}";
  private static final String LARGE =
      "spec: {containers: [{name: a, image: a, resources: {requests: {cpu: 9}}}]}";

  private final KubernetesClient operator = ControlPlane.shared().operator();
  private final ControlPlaneRestorationWorld world = new ControlPlaneRestorationWorld();
  private final ClusterRef cluster = world.workloads().cluster(1);
  private final Kubectl kubectl = new Kubectl(cluster);
  private final Fabric8DiskReader reader = new Fabric8DiskReader(operator, "operator:1");
  private final Fabric8Restoration restoration = new Fabric8Restoration(operator, "operator:1");
  private final Resource<Pod> reading = kubectl.pod("demo-0-disk-a");
  private final Resource<Pod> restore = kubectl.pod("demo-restore");

  @Test
  @DisplayName("is lowered if the kubelet has no room, and the reading goes on")
  void outOfCpu() {
    read();
    assertThat(request(reading)).isEqualTo("100m");

    patch(reading, "status: {phase: Failed, reason: OutOfcpu}");

    assertThat(reader.find(cluster).value().orElseThrow())
        .singleElement()
        .satisfies(found -> assertThat(found.result()).isEmpty());
    assertThat(request(reading)).isEqualTo("10m");
    assertThat(reading.require().getSpec().getNodeName()).isEqualTo("full");
  }

  @Test
  @DisplayName("is lowered once if no node has room, and the restore keeps its steps")
  void unschedulable() {
    restore();
    assertThat(request(restore)).isEqualTo("100m");

    patch(restore, UNSCHEDULABLE, "cpu");

    RestoreView second = view();
    assertThat(request(restore)).isEqualTo("10m");
    assertThat(second)
        .returns("i-1", RestoreView::directory)
        .returns(true, RestoreView::drains)
        .returns(false, RestoreView::isUnschedulable);

    patch(restore, UNSCHEDULABLE, "cpu");

    assertThat(view())
        .returns(second.uid(), RestoreView::uid)
        .returns(true, RestoreView::isUnschedulable);
  }

  @Test
  @DisplayName("stays if the nodes lack something else")
  void lacksMemory() {
    restore();

    patch(restore, UNSCHEDULABLE, "memory");

    assertThat(view().isUnschedulable()).isTrue();
    assertThat(request(restore)).isEqualTo("100m");
  }

  @Test
  @DisplayName("is small under a quota, even if the quota has room for more now")
  void quota() {
    String hard = "hard: {requests.cpu: 2}";
    var quota = kubectl.draft(ResourceQuota.class, "team", "spec: {%s}", hard);
    quota.create();
    patch(quota, "status: {%s, used: {requests.cpu: 0}}", hard);
    Kubectl.awaitRefusal(kubectl.draft(Pod.class, "large", LARGE), "exceeded quota");

    read();

    assertThat(request(reading)).isEqualTo("10m");
  }

  @Test
  @DisplayName("is small if a LimitRange gives the container a lower limit")
  void limitRange() {
    String limits = "spec: {limits: [{type: Container, default: {cpu: 50m}}]}";
    kubectl.draft(LimitRange.class, "team", limits).create();
    Kubectl.awaitRefusal(kubectl.draft(Pod.class, "large", LARGE), "cpu limit");

    read();

    assertThat(request(reading)).isEqualTo("10m");
  }

  private void read() {
    var order =
        new ReadOrder("demo-0", claimUid(), Optional.empty(), Optional.of("full"), false, "a");
    assertThat(reader.start(cluster, order).isDone()).isTrue();
  }

  private void restore() {
    world.workloads().workload().resize(cluster, set(), new OrdinalWindow(0, 0));
    world.workloads().settle(cluster);
    var anew = Optional.of(new RestoreOrder.NewCluster("t", URI.create("http://m:2380"), 7));
    var order =
        new RestoreOrder(
            "demo-0",
            claimUid(),
            Optional.empty(),
            "i-1",
            anew,
            Optional.empty(),
            true,
            Optional.empty(),
            Optional.empty(),
            OptionalLong.empty());
    assertThat(restoration.restore(cluster, set(), order).isDone()).isTrue();
  }

  private RestoreView view() {
    return restoration.find(cluster).value().orElseThrow().orElseThrow();
  }

  private StatefulSetView set() {
    return StatefulSets.view(kubectl.set().require());
  }

  private String claimUid() {
    return kubectl.claim("demo-0").require().getMetadata().getUid();
  }

  private static String request(Resource<Pod> pod) {
    var first = TaskResources.containers(pod.require().getSpec()).get(0);
    return first.getResources().getRequests().get("cpu").toString();
  }
}
