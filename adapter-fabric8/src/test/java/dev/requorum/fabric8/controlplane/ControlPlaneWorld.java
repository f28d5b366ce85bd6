package dev.requorum.fabric8.controlplane;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;

import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.EvictionWorld;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadWorld;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The world of the workload's contract on a real control plane: a namespace for each cluster. */
public final class ControlPlaneWorld implements WorkloadWorld, EvictionWorld {

  private final ControlPlane plane = ControlPlane.shared();

  /** Removes the nodes of earlier tests, because each look lists all nodes. */
  public ControlPlaneWorld() {
    plane.admin().nodes().delete();
    addNode("spare");
  }

  @Override
  public WorkloadWorld workloads() {
    return this;
  }

  @Override
  public void protect(ClusterRef cluster, int members) {
    new Kubectl(cluster).addBudget("demo", members);
  }

  @Override
  public Workload workload() {
    return new Fabric8Workload(plane.operator());
  }

  @Override
  public Workload blindTo(WorkloadPart part) {
    String resource =
        switch (part) {
          case STATEFUL_SET -> "statefulsets";
          case PODS -> "pods";
          case VOLUMES -> "persistentvolumeclaims";
          case NODES -> "nodes";
          case INITIAL_CLUSTER -> "configmaps";
        };
    return new Fabric8Workload(plane.operatorWithout(resource));
  }

  @Override
  public ClusterRef cluster(int size) {
    return cluster(size, spec -> {});
  }

  /** A new cluster whose StatefulSet has this change. */
  public ClusterRef cluster(int size, Consumer<StatefulSetSpec> change) {
    ClusterRef cluster = Kubectl.newCluster();
    var set =
        Serialization.unmarshal(
            getClass().getResourceAsStream("/statefulset.yaml"), StatefulSet.class);
    set.getSpec().setReplicas(size);
    change.accept(set.getSpec());
    plane.admin().resource(set).inNamespace(cluster.namespace()).create();
    settle(cluster);
    return cluster;
  }

  @Override
  public ClusterRef nothing() {
    return new ClusterRef("default", "nothing");
  }

  @Override
  public void settle(ClusterRef cluster) {
    plane.resumeControllers();
    Await.until("cluster " + cluster + " settles", new Kubelets(new Kubectl(cluster))::act);
  }

  @Override
  public void changeSpec(ClusterRef cluster) {
    var set = new Kubectl(cluster).set();
    patch(set, "spec: {revisionHistoryLimit: %d}", 10 + set.get().getMetadata().getGeneration());
  }

  @Override
  public void changeStatus(ClusterRef cluster) {
    patch(new Kubectl(cluster).set(), "status: {conditions: [{type: At%d}]}", System.nanoTime());
  }

  @Override
  public void deletePod(ClusterRef cluster, String pod) {
    plane.pauseControllers();
    new Kubectl(cluster).pod(pod).withGracePeriod(0).delete();
  }

  @Override
  public void deletePodAndVolume(ClusterRef cluster, String member) {
    deletePod(cluster, member);
    new Kubectl(cluster).claim(member).delete();
  }

  @Override
  public void deleteClaim(ClusterRef cluster, String member) {
    new Kubectl(cluster).claim(member).delete();
  }

  @Override
  public void crash(ClusterRef cluster, String pod, String reason) {
    new Kubelets(new Kubectl(cluster)).report(pod, "Running", "waiting: {reason: " + reason + "}");
  }

  @Override
  public void removeNode(String node) {
    Kubectl.node(node).delete();
  }

  @Override
  public void addNode(String node) {
    Kubelets.register(node, node);
  }

  @Override
  public void addNodeInZoneOf(String node) {
    Kubelets.register(node + "-next", node);
  }

  @Override
  public void bindVolumeToNode(ClusterRef cluster, String member) {
    bindVolume(new Kubectl(cluster), member, Kubelets.HOSTNAME);
  }

  @Override
  public void bindVolumeToZone(ClusterRef cluster, String member) {
    bindVolume(new Kubectl(cluster), member, Kubelets.ZONE);
  }

  private static void bindVolume(Kubectl kubectl, String member, String label) {
    String node = kubectl.pod(member).get().getSpec().getNodeName();
    String term =
        "matchExpressions: [{key: %s, operator: In, values: [%s]}]".formatted(label, node);
    String affinity = "spec: {nodeAffinity: {required: {nodeSelectorTerms: [{%s}]}}}";
    patch(kubectl.volumeOf(member), affinity, term);
  }

  @Override
  public void attachVolume(ClusterRef cluster, String member) {
    Kubectl kubectl = new Kubectl(cluster);
    patch(
        Kubectl.node(kubectl.pod(member).get().getSpec().getNodeName()),
        "status: {volumesAttached: [{name: kubernetes.io/csi/disks^%s, devicePath: ''}]}",
        kubectl.claim(member).get().getSpec().getVolumeName());
  }

  @Override
  public void renewLease(String node, Instant at) {
    LeaseBuilder lease = new LeaseBuilder().withNewMetadata().withName(node).endMetadata();
    lease.withNewSpec().withRenewTime(at.atZone(ZoneOffset.UTC)).endSpec();
    plane.admin().resource(lease.build()).inNamespace("kube-node-lease").create();
  }

  @Override
  public void askForAnotherVolume(ClusterRef cluster, String member) {
    String annotation = "operator.etcd.io/replace-volume: 'true'";
    patch(new Kubectl(cluster).claim(member), "metadata: {annotations: {%s}}", annotation);
  }

  @Override
  public boolean keeps(String volume) {
    var spec = Kubectl.volume(volume).get().getSpec();
    return spec.getPersistentVolumeReclaimPolicy().equals("Retain");
  }

  @Override
  public void silence(String node) {
    patch(Kubectl.node(node), "status: {conditions: [{type: Ready, status: Unknown}]}");
  }

  @Override
  public void takeOutOfService(String node) {
    String taint = "key: node.kubernetes.io/out-of-service, effect: NoExecute";
    patch(Kubectl.node(node), "spec: {taints: [{%s}]}", taint);
  }

  @Override
  public void editInitialCluster(ClusterRef cluster, String members) {
    patch(new Kubectl(cluster).state(), "data: {ETCD_INITIAL_CLUSTER: '%s'}", members);
  }

  @Override
  public Object restOfSpec(ClusterRef cluster) {
    StatefulSet set = new Kubectl(cluster).set().get();
    EtcdContainer.of(set).container().getArgs().remove("--force-new-cluster");
    set.getSpec().setReplicas(null);
    set.getSpec().setOrdinals(null);
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    annotations.remove("operator.etcd.io/force-new-cluster");
    annotations.remove("operator.etcd.io/ordinals");
    return List.of(set.getSpec(), set.getMetadata().getLabels(), annotations);
  }
}
