package dev.requorum.fabric8.objects;

import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the objects of one cluster from the API server, never from a cache. A method that cannot
 * read them throws a {@link dev.requorum.ports.PortFailure}.
 */
public record ClusterReader(ApiServer api, ClusterRef cluster) {

  public static final String CLAIM_TEMPLATE = "etcd-data";

  /** Untyped, because an operator that embeds this adapter has its own types. */
  public static final ResourceDefinitionContext ETCD_CLUSTER =
      new ResourceDefinitionContext.Builder()
          .withGroup("operator.etcd.io")
          .withVersion("v1alpha1")
          .withKind("EtcdCluster")
          .withPlural("etcdclusters")
          .withNamespaced(true)
          .build();

  /** The kubelet's words for a local volume whose directory is missing. */
  private static final Pattern NO_PATH = Pattern.compile("path \".*\" does not exist");

  /** The labels of a cluster's objects, unless its StatefulSet selects others. */
  public Map<String, String> defaultLabels() {
    return Map.of("app", cluster.name(), "controller", cluster.name());
  }

  public static String claimName(String member) {
    return CLAIM_TEMPLATE + "-" + member;
  }

  public Optional<GenericKubernetesResource> etcdCluster() {
    var all = api.client().genericKubernetesResources(ETCD_CLUSTER);
    return api.find(
        "EtcdCluster " + cluster, all.inNamespace(cluster.namespace()).withName(cluster.name()));
  }

  public Optional<StatefulSet> statefulSet() {
    return api.find(StatefulSet.class, cluster.namespace(), cluster.name());
  }

  public Optional<Pod> pod(String name) {
    return api.find(Pod.class, cluster.namespace(), name);
  }

  /** Whether a pod with the name of a member has neither its claim nor the labels of members. */
  public boolean isStranger(Pod pod) {
    String claim = claimName(pod.getMetadata().getName());
    if (pod.getSpec().getVolumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
        .anyMatch(source -> claim.equals(source.getClaimName()))) {
      return false;
    }
    var labels = statefulSet().map(StatefulSets::podLabels).orElseGet(this::defaultLabels);
    return !pod.getMetadata().getLabels().entrySet().containsAll(labels.entrySet());
  }

  public Optional<PersistentVolumeClaim> claim(String name) {
    return api.find(PersistentVolumeClaim.class, cluster.namespace(), name);
  }

  public Optional<PersistentVolumeClaim> claimOf(String member) {
    return claim(claimName(member));
  }

  /** Names the member's claim in a message. */
  public String describeClaim(String member) {
    return "PersistentVolumeClaim " + cluster.namespace() + "/" + claimName(member);
  }

  public Optional<ConfigMap> initialCluster() {
    return api.find(
        ConfigMap.class, cluster.namespace(), InitialClusterData.configMapName(cluster));
  }

  public Optional<PersistentVolume> persistentVolume(String name) {
    return api.find("PersistentVolume " + name, api.client().persistentVolumes().withName(name));
  }

  /** When the node's kubelet last renewed its Lease; empty if it has none. */
  public Optional<Instant> heartbeat(String node) {
    return api.find(Lease.class, "kube-node-lease", node)
        .map(Lease::getSpec)
        .map(LeaseSpec::getRenewTime)
        .map(ZonedDateTime::toInstant);
  }

  public List<Event> events(HasMetadata object) {
    var all = api.client().v1().events().inNamespace(cluster.namespace());
    return api.call(
        "list the Events of %s %s".formatted(object.getKind(), object.getMetadata().getName()),
        () -> all.withField("involvedObject.uid", object.getMetadata().getUid()).list().getItems());
  }

  /** Returns what Events say keeps a pod from starting; empty also if they cannot be read. */
  public Optional<String> startTrouble(Pod pod) {
    return ApiServer.fact(() -> events(pod))
        .value()
        .flatMap(Causes::lastWarning)
        .map(Causes::quote);
  }

  /** Whether a pod can mount a volume, which is empty if it was deleted. */
  public Reach reach(Optional<PersistentVolume> volume, Optional<Pod> pod, List<Node> nodes) {
    Reach reach = VolumeReach.of(volume, nodes);
    boolean notFound = !reach.isStranded() && pod.filter(this::missesItsPath).isPresent();
    return notFound ? Reach.NOT_FOUND : reach;
  }

  /** Only Events say why a volume is not mounted. */
  private boolean missesItsPath(Pod pod) {
    return Pods.isBeingCreated(pod)
        && events(pod).stream()
            .filter(event -> "FailedMount".equals(event.getReason()))
            .anyMatch(event -> NO_PATH.matcher(String.valueOf(event.getMessage())).find());
  }

  /** Creates the claim of a member that does not run, as the StatefulSet would. */
  public void makeClaim(StatefulSet set, String member) {
    PersistentVolumeClaim claim = StatefulSets.newClaim(set, member).orElseThrow();
    claim.getMetadata().getLabels().putAll(StatefulSets.podLabels(set));
    api.create("create PersistentVolumeClaim " + claimName(member), claim);
  }

  /** Returns why members of this StatefulSet may be running; empty if none can. */
  public Optional<String> running(StatefulSet set, String member) {
    OrdinalWindow window = StatefulSets.window(set);
    if (window.replicas() > 0) {
      return Optional.of("the StatefulSet runs pods " + window);
    }
    Map<String, Pod> pods = pods(StatefulSets.podLabels(set), Set.of(member));
    List<Node> nodes = pods.isEmpty() ? List.of() : api.nodes();
    pods.values().removeIf(pod -> Nodes.isOrphaned(pod, nodes));
    return pods.isEmpty() ? Optional.empty() : Optional.of("these pods exist: " + pods.keySet());
  }

  /**
   * Returns the members' pods, sorted by name, without those that have ended. Those of the given
   * members are also found by name, because a pod keeps running if its labels are removed.
   */
  public Map<String, Pod> pods(Map<String, String> labels, Set<String> members) {
    return listPods(labels, members).byName();
  }

  /** Pods, and the resource version of the list that they come from. */
  public record ListedPods(Map<String, Pod> byName, String version) {}

  /** As {@link #pods}. */
  public ListedPods listPods(Map<String, String> labels, Set<String> members) {
    KubernetesResourceList<Pod> listed = list(Pod.class, labels);
    Map<String, Pod> pods = new TreeMap<>();
    listed.getItems().forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
    pods.keySet().removeIf(name -> cluster.ordinalOf(name).isEmpty());
    members.forEach(member -> pods.computeIfAbsent(member, name -> pod(name).orElse(null)));
    pods.values().removeIf(Pods::hasEnded);
    return new ListedPods(pods, listed.getMetadata().getResourceVersion());
  }

  /** Returns the members' claims by member. They are found in the same way as the pods. */
  public Map<String, PersistentVolumeClaim> claims(
      Map<String, String> labels, Set<String> members) {
    Map<String, PersistentVolumeClaim> claims = new TreeMap<>();
    for (PersistentVolumeClaim claim : list(PersistentVolumeClaim.class, labels).getItems()) {
      Volumes.member(cluster, claim.getMetadata().getName())
          .ifPresent(member -> claims.put(member, claim));
    }
    members.forEach(member -> claims.computeIfAbsent(member, name -> claimOf(name).orElse(null)));
    return claims;
  }

  private <T extends HasMetadata> KubernetesResourceList<T> list(
      Class<T> kind, Map<String, String> labels) {
    var all = api.client().resources(kind).inNamespace(cluster.namespace()).withLabels(labels);
    return api.call("list %ss of %s".formatted(HasMetadata.getKind(kind), cluster), all::list);
  }
}
