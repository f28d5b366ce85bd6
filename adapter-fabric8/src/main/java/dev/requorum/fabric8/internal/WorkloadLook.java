package dev.requorum.fabric8.internal;

import com.google.common.collect.Sets;
import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Causes;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.ClusterReader.ListedPods;
import dev.requorum.fabric8.objects.DataPlace;
import dev.requorum.fabric8.objects.Nodes;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.fabric8.objects.VolumeReach;
import dev.requorum.fabric8.objects.Volumes;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.Versions;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadQuery;
import dev.requorum.ports.kubernetes.WorkloadView;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One look at the objects of a cluster. A part that cannot be read is unknown, with the reason. */
public final class WorkloadLook {

  /**
   * After this, a look in which a request has failed sends no more, and the remaining parts are
   * unknown. An API server that does not answer would cost the limit of each request.
   */
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** The same while all requests are answered: then the API server or this process is only slow. */
  private static final Duration LIMIT_WHILE_ANSWERED = Duration.ofMinutes(1);

  private Duration limit = LIMIT_WHILE_ANSWERED;
  private final LongSupplier nanoTime;
  private final long startedNanos;
  private final ClusterReader objects;
  private final Fact<Optional<StatefulSet>> statefulSet;
  private final Set<String> wanted = new HashSet<>();
  private final Fact<Map<String, PersistentVolumeClaim>> claims;
  private final Fact<Map<String, Pod>> pods;
  private final Optional<String> podsVersion;
  private final Fact<List<Node>> nodes;

  /** Reads the objects that several parts of the view need. */
  public WorkloadLook(ApiServer api, ClusterRef cluster) {
    this(api, cluster, System::nanoTime);
  }

  WorkloadLook(ApiServer api, ClusterRef cluster, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    startedNanos = nanoTime.getAsLong();
    objects = new ClusterReader(api, cluster);
    statefulSet = read("the StatefulSet", objects::statefulSet);
    Optional<StatefulSet> set = found(statefulSet);
    set.map(StatefulSets::window)
        .ifPresent(window -> window.ordinals().mapToObj(cluster::memberName).forEach(wanted::add));
    Map<String, String> labels = set.map(StatefulSets::podLabels).orElseGet(objects::defaultLabels);
    claims = read("the claims", () -> objects.claims(labels, wanted));
    Set<String> members = Sets.union(wanted, claims.value().orElse(Map.of()).keySet());
    Fact<ListedPods> listed = read("the pods", () -> objects.listPods(labels, members));
    pods = listed.map(ListedPods::byName);
    podsVersion = listed.value().map(ListedPods::version);
    nodes = read("the nodes", api::nodes);
  }

  public WorkloadView view() {
    Fact<Optional<ConfigMap>> state = read("the initial cluster", objects::initialCluster);
    Optional<StatefulSet> set = found(statefulSet);
    Set<String> revisions = set.map(StatefulSets::goodRevisions).orElse(Set.of());
    Map<String, String> elsewhere = set.map(this::dataElsewhere).orElse(Map.of());
    return new WorkloadView(
            statefulSet.map(live -> live.map(StatefulSets::view)),
            pods.map(all -> all.values().stream().map(pod -> Pods.view(pod, revisions)).toList()),
            statefulSet.isKnown()
                ? volumes(set)
                : Fact.unknown("where the data is kept: " + statefulSet.why().orElseThrow()),
            nodes.map(Nodes::views),
            state.map(live -> live.map(InitialClusterData::parse)),
            set.flatMap(this::causes).orElse(Map.of()),
            set.map(live -> RecoveryRisks.of(objects.cluster(), live, found(state), elsewhere))
                .orElse(List.of()),
            versions(found(state)))
        .withPodsVersion(podsVersion)
        .withDataElsewhere(elsewhere)
        .withNodesMayBeReadLater(
            nodes.why().filter(why -> !ApiFailure.lacksRight(why)).isPresent());
  }

  private Map<String, String> dataElsewhere(StatefulSet set) {
    Map<String, Pod> all = pods.value().orElse(Map.of());
    DataPlace place = new DataPlace(objects.cluster(), set);
    return answers(all.keySet(), name -> Optional.ofNullable(all.get(name)).flatMap(place::ofPod));
  }

  /** Costs one more request for each claim that is gone, and for each node. */
  public WorkloadView view(WorkloadQuery query) {
    WorkloadView view = view();
    List<String> gone =
        query.claimUids().stream().filter(uid -> isGone(uid, view.volumes())).toList();
    return view.withNodesOfFormerVolumes(answers(gone, this::nodeOfVolume))
        .withHeartbeats(answers(query.nodes(), this::heartbeat));
  }

  private static boolean isGone(String claimUid, Fact<List<VolumeView>> volumes) {
    return volumes
        .value()
        .filter(all -> all.stream().noneMatch(one -> one.isOf(claimUid)))
        .isPresent();
  }

  private Optional<String> nodeOfVolume(String claimUid) {
    return persistentVolume(PersistentVolumeView.nameFor(claimUid), Optional.empty()).attachedTo();
  }

  private Optional<Instant> heartbeat(String node) {
    return found(read("the Lease of node " + node, () -> objects.heartbeat(node)));
  }

  private static <T> Map<String, T> answers(
      Collection<String> keys, Function<String, Optional<T>> ask) {
    Map<String, T> answers = new HashMap<>();
    keys.forEach(key -> ask.apply(key).ifPresent(answer -> answers.put(key, answer)));
    return answers;
  }

  private Versions versions(Optional<ConfigMap> state) {
    return new Versions(
        state.map(live -> live.getMetadata().getResourceVersion()),
        claims.value().orElse(Map.of()).values().stream()
            .map(PersistentVolumeClaim::getMetadata)
            .collect(Collectors.toMap(ObjectMeta::getUid, ObjectMeta::getResourceVersion)));
  }

  private Optional<Map<String, String>> causes(StatefulSet set) {
    Causes causes =
        new Causes(set, of -> read("events", () -> objects.events(of)).value().orElse(List.of()));
    return pods.value().map(all -> causes.of(wanted, all, claims.value().orElse(Map.of())));
  }

  private Fact<List<VolumeView>> volumes(Optional<StatefulSet> set) {
    return switch (set.map(StatefulSets::storage).orElse(Storage.CLAIM_PER_MEMBER)) {
      case CLAIM_PER_MEMBER -> claims.map(all -> each(all, this::ownVolume));
      case EPHEMERAL -> pods.map(all -> each(all, WorkloadLook::ephemeralVolume));
      case SHARED_CLAIM -> pods.flatMap(all -> sharedVolumes(set.orElseThrow(), all));
    };
  }

  private static VolumeView ephemeralVolume(String name, Pod pod) {
    return new VolumeView(name, name, pod.getMetadata().getUid(), true, pod.isMarkedForDeletion());
  }

  private Fact<List<VolumeView>> sharedVolumes(StatefulSet set, Map<String, Pod> all) {
    return read("the shared claim", () -> StatefulSets.sharedClaim(set).flatMap(objects::claim))
        .map(live -> live.map(claim -> each(all, (name, pod) -> Volumes.view(name, claim, false))))
        .map(volumes -> volumes.orElse(List.of()));
  }

  private VolumeView ownVolume(String member, PersistentVolumeClaim claim) {
    boolean younger =
        found(statefulSet).filter(set -> !made(claim).isBefore(made(set))).isPresent();
    VolumeView volume = Volumes.view(member, claim, younger).withMade(Optional.of(made(claim)));
    Optional<Pod> pod = pods.value().map(all -> all.get(member));
    return Volumes.boundTo(claim)
        .map(name -> volume.boundTo(persistentVolume(name, pod)))
        .orElse(volume);
  }

  private PersistentVolumeView persistentVolume(String name, Optional<Pod> pod) {
    if (!nodes.isKnown()) {
      return new PersistentVolumeView(name, Fact.unknown(nodes.why().orElseThrow()));
    }
    List<Node> all = nodes.value().orElseThrow();
    // A pod that runs on a node that takes pods can have its volume again. That needs no request.
    Optional<Node> runsOn = pod.filter(Pods::runs).flatMap(live -> Nodes.of(live, all));
    if (runsOn.filter(Nodes::takesPods).isPresent()) {
      return new PersistentVolumeView(name, Fact.known(Reach.MOUNTABLE));
    }
    var volume = read("PersistentVolume " + name, () -> objects.persistentVolume(name));
    String reach = "the nodes that can mount " + name;
    return new PersistentVolumeView(
        name,
        volume.flatMap(live -> read(reach, () -> objects.reach(live, pod, all))),
        found(volume).flatMap(live -> VolumeReach.attachedTo(live, all)),
        volume.isKnown() && found(volume).isEmpty());
  }

  /** In whole seconds, which is all that Kubernetes keeps. */
  private static Instant made(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }

  private static <T, V> List<V> each(Map<String, T> byMember, BiFunction<String, T, V> view) {
    return byMember.entrySet().stream().map(e -> view.apply(e.getKey(), e.getValue())).toList();
  }

  private static <T> Optional<T> found(Fact<Optional<T>> object) {
    return object.value().flatMap(live -> live);
  }

  private <T> Fact<T> read(String what, Supplier<T> request) {
    if (nanoTime.getAsLong() - startedNanos > limit.toNanos()) {
      return Fact.unknown(
          what + " was not asked for: the look had taken " + limit.toSeconds() + " s by then");
    }
    Fact<T> answer = ApiServer.fact(request);
    if (!answer.isKnown()) {
      limit = LIMIT;
    }
    return answer;
  }
}
