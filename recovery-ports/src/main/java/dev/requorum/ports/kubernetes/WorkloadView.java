package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Additions;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Kubernetes' view of a cluster in one observation. Each part is unknown if it could not be read.
 *
 * @param statefulSet a known empty if there is none
 * @param pods all pods of the StatefulSet, with any ordinal
 * @param volumes the claims of the cluster's members, with or without a pod
 * @param nodes all nodes that exist, so that the node of a pod that vanished can be looked up too;
 *     a node missing here is gone
 * @param initialCluster a known empty if the ConfigMap is not there
 * @param causes why pods are missing or do not run, by pod name, from events and logs. A decision
 *     may take them as a second witness, but never depends on their absence
 * @param risks settings that could block a recovery, and how to correct them. Informational: {@link
 *     Restoration#rehearse} must refuse anything that is certain to block a rebuild
 * @param versions for the writes that are decided on this view
 * @param additions holds {@link #nodesMayBeReadLater}, {@link #nodeOfFormerVolume}, {@link
 *     #heartbeat}, {@link #podsVersion} and {@link #dataElsewhere}
 */
public record WorkloadView(
    Fact<Optional<StatefulSetView>> statefulSet,
    Fact<List<PodView>> pods,
    Fact<List<VolumeView>> volumes,
    Fact<List<NodeView>> nodes,
    Fact<Optional<InitialCluster>> initialCluster,
    Map<String, String> causes,
    List<String> risks,
    Versions versions,
    Additions additions) {

  private static final Additions.Key<Boolean> NODES_LATER =
      new Additions.Key<>("nodesMayBeReadLater", Boolean.class);

  private static final Additions.Key<FormerVolumes> FORMER_VOLUMES =
      new Additions.Key<>("formerVolumes", FormerVolumes.class);

  private static final Additions.Key<Heartbeats> HEARTBEATS =
      new Additions.Key<>("heartbeats", Heartbeats.class);
  private static final Additions.Key<String> PODS_VERSION =
      new Additions.Key<>("podsVersion", String.class);

  private static final Additions.Key<DataElsewhere> DATA_ELSEWHERE =
      new Additions.Key<>("dataElsewhere", DataElsewhere.class);

  private record DataElsewhere(Map<String, String> byPod) {}

  private record FormerVolumes(Map<String, String> nodesByClaimUid) {}

  private record Heartbeats(Map<String, Instant> byNode) {}

  /** Creates a view without additions. */
  public WorkloadView(
      Fact<Optional<StatefulSetView>> statefulSet,
      Fact<List<PodView>> pods,
      Fact<List<VolumeView>> volumes,
      Fact<List<NodeView>> nodes,
      Fact<Optional<InitialCluster>> initialCluster,
      Map<String, String> causes,
      List<String> risks,
      Versions versions) {
    this(
        statefulSet,
        pods,
        volumes,
        nodes,
        initialCluster,
        causes,
        risks,
        versions,
        Additions.none());
  }

  /** Creates a view without versions. */
  public WorkloadView(
      Fact<Optional<StatefulSetView>> statefulSet,
      Fact<List<PodView>> pods,
      Fact<List<VolumeView>> volumes,
      Fact<List<NodeView>> nodes,
      Fact<Optional<InitialCluster>> initialCluster,
      Map<String, String> causes,
      List<String> risks) {
    this(statefulSet, pods, volumes, nodes, initialCluster, causes, risks, Versions.unknown());
  }

  /** Creates a view without risks. */
  public WorkloadView(
      Fact<Optional<StatefulSetView>> statefulSet,
      Fact<List<PodView>> pods,
      Fact<List<VolumeView>> volumes,
      Fact<List<NodeView>> nodes,
      Fact<Optional<InitialCluster>> initialCluster,
      Map<String, String> causes) {
    this(statefulSet, pods, volumes, nodes, initialCluster, causes, List.of());
  }

  /** Creates a view without causes and risks. */
  public WorkloadView(
      Fact<Optional<StatefulSetView>> statefulSet,
      Fact<List<PodView>> pods,
      Fact<List<VolumeView>> volumes,
      Fact<List<NodeView>> nodes,
      Fact<Optional<InitialCluster>> initialCluster) {
    this(statefulSet, pods, volumes, nodes, initialCluster, Map.of());
  }

  public WorkloadView {
    causes = Map.copyOf(causes);
    risks = List.copyOf(risks);
    pods = pods.map(List::copyOf);
    volumes = volumes.map(List::copyOf);
    nodes = nodes.map(List::copyOf);
  }

  /** The pod of this name; empty if there is none or if pods are unknown. */
  public Optional<PodView> pod(String name) {
    return find(pods, pod -> pod.name().equals(name));
  }

  private static <T> Optional<T> find(Fact<List<T>> all, Predicate<T> which) {
    for (T one : all.value().orElse(List.of())) {
      if (which.test(one)) {
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  /**
   * Describes why this pod is missing or does not run: the cause and the Kubernetes reason. Empty
   * if neither is known.
   */
  public String whyDown(String name) {
    Optional<PodView> pod = pod(name);
    return Optional.ofNullable(causes.get(name))
        .map(cause -> cause + pod.flatMap(PodView::lastingTrouble).map("; "::concat).orElse(""))
        .or(() -> pod.map(PodView::detail))
        .orElse("");
  }

  /**
   * Whether this pod is Ready. False if its node was deleted, although the pod then keeps its last
   * status in the API for up to a minute.
   */
  public boolean isReady(String pod) {
    Optional<PodView> ready = pod(pod).filter(PodView::ready);
    boolean hasNode = ready.flatMap(PodView::node).flatMap(this::node).isPresent();
    return ready.isPresent() && (hasNode || !nodes.isKnown());
  }

  /**
   * Whether the pod should be replaced when that is safe: its template is outdated, it must serve
   * differently, or a restart was requested.
   */
  public boolean isToRestart(PodView pod) {
    Optional<StatefulSetView> set = statefulSet.value().flatMap(found -> found);
    return pod.outdated()
        || set.filter(it -> it.toRestart().contains(pod.uid()) || it.serving() != pod.serving())
            .isPresent();
  }

  /** Returns the initial cluster that members start with; empty if missing or unknown. */
  public Optional<InitialCluster> told() {
    return initialCluster.value().flatMap(found -> found);
  }

  /** The claim of this member; empty if there is none or if claims are unknown. */
  public Optional<VolumeView> volume(String member) {
    return find(volumes, volume -> volume.member().equals(member));
  }

  /**
   * Returns the member's claim if it is marked for deletion and will be deleted with its pod; empty
   * otherwise, or if claims are unknown.
   */
  public Optional<String> doomedClaim(String member) {
    return volume(member).filter(VolumeView::terminating).map(VolumeView::claim);
  }

  /**
   * Returns the member's cordoned node if no schedulable node can mount its volume, so that it
   * could not restart. Empty otherwise, or if unknown.
   */
  public Optional<String> cordonedNode(String member) {
    boolean cordoned = volume(member).filter(volume -> volume.is(Reach.CORDONED)).isPresent();
    return cordoned ? pod(member).flatMap(PodView::node) : Optional.empty();
  }

  /**
   * True if the pod's node reports, or the pod has none yet. False if the node is gone or nodes are
   * unknown.
   */
  public boolean nodeReports(PodView pod) {
    return pod.node().map(name -> node(name).filter(NodeView::reporting).isPresent()).orElse(true);
  }

  /**
   * True if nothing runs the pod any more, since its node was deleted or is out of service.
   * Kubernetes deletes such a pod after a minute. False if nodes are unknown.
   */
  public boolean isOrphaned(PodView pod) {
    return nodes.isKnown()
        && pod.node()
            .filter(name -> node(name).map(NodeView::outOfService).orElse(true))
            .isPresent();
  }

  /** The node of this name; empty if it is gone or if nodes are unknown. */
  public Optional<NodeView> node(String name) {
    return find(nodes, node -> node.name().equals(name));
  }

  /**
   * Whether the nodes are unknown for a reason that may pass, such as a timeout. False for an
   * adapter that has no right to list them, or does not say: growth then does not wait for them.
   */
  public boolean nodesMayBeReadLater() {
    return !nodes.isKnown() && additions.get(NODES_LATER).orElse(false);
  }

  public WorkloadView withNodesMayBeReadLater(boolean may) {
    return with(additions.with(NODES_LATER, may ? Optional.of(true) : Optional.empty()));
  }

  /**
   * The node to which the volume of a deleted claim is still attached. Empty if there is none, or
   * that is not known.
   */
  public Optional<String> nodeOfFormerVolume(String claimUid) {
    return additions.get(FORMER_VOLUMES).map(all -> all.nodesByClaimUid().get(claimUid));
  }

  public WorkloadView withNodesOfFormerVolumes(Map<String, String> byClaimUid) {
    FormerVolumes all = new FormerVolumes(Map.copyOf(byClaimUid));
    return with(
        additions.with(FORMER_VOLUMES, byClaimUid.isEmpty() ? Optional.empty() : Optional.of(all)));
  }

  /**
   * When the node's kubelet last renewed its Lease, by its own clock. Empty if that is not known.
   */
  public Optional<Instant> heartbeat(String node) {
    return additions.get(HEARTBEATS).map(all -> all.byNode().get(node));
  }

  public WorkloadView withHeartbeats(Map<String, Instant> byNode) {
    Heartbeats all = new Heartbeats(Map.copyOf(byNode));
    return with(additions.with(HEARTBEATS, byNode.isEmpty() ? Optional.empty() : Optional.of(all)));
  }

  /**
   * The point in the history of pods at which they were read, for {@link Workload#unchangedPods}.
   */
  public Optional<String> podsVersion() {
    return additions.get(PODS_VERSION);
  }

  public WorkloadView withPodsVersion(Optional<String> version) {
    return with(additions.with(PODS_VERSION, version));
  }

  /** How the members store their data; empty if the StatefulSet is missing or cannot be read. */
  public Optional<Storage> storage() {
    return statefulSet.value().flatMap(set -> set).map(StatefulSetView::storage);
  }

  /** Whether the members are known to keep their data on claims. */
  public boolean usesClaims() {
    return storage().filter(kind -> kind != Storage.EPHEMERAL).isPresent();
  }

  /**
   * Why the etcd in this pod keeps its files where no rebuild finds them, and how to correct that.
   * Its data may then end with the pod. Empty if the pod shows nothing of the kind.
   */
  public Optional<String> dataElsewhere(String pod) {
    return additions.get(DATA_ELSEWHERE).map(all -> all.byPod().get(pod));
  }

  public WorkloadView withDataElsewhere(Map<String, String> byPod) {
    DataElsewhere all = new DataElsewhere(Map.copyOf(byPod));
    return with(
        additions.with(DATA_ELSEWHERE, byPod.isEmpty() ? Optional.empty() : Optional.of(all)));
  }

  private WorkloadView with(Additions next) {
    return new WorkloadView(
        statefulSet, pods, volumes, nodes, initialCluster, causes, risks, versions, next);
  }

  public WorkloadView marked(List<VolumeMark> marks) {
    var marked = volumes.map(all -> all.stream().map(volume -> marked(volume, marks)).toList());
    return new WorkloadView(
        statefulSet, pods, marked, nodes, initialCluster, causes, risks, versions, additions);
  }

  private static VolumeView marked(VolumeView volume, List<VolumeMark> marks) {
    return marks.stream()
        .filter(mark -> mark.uid().equals(volume.uid()))
        .findFirst()
        .map(mark -> volume.marked(mark.marks()))
        .orElse(volume);
  }

  /** Returns a copy with this initial cluster. Another write of it needs a new look. */
  public WorkloadView telling(InitialCluster content) {
    return new WorkloadView(
        statefulSet,
        pods,
        volumes,
        nodes,
        Fact.known(Optional.of(content)),
        causes,
        risks,
        versions,
        additions);
  }
}
