package dev.requorum.core.sim;

import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.Versions;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the API server stores of one cluster, and the controllers that work upon it. */
final class ControlPlane {

  /** For how long pods stay after their node was deleted, in seconds. */
  static final int COLLECTED_AFTER = 10;

  /** What the API server answers while it refuses new pods. */
  static final String REFUSAL = "pods are forbidden: failed quota: must specify limits.cpu";

  final Set<WorkloadPart> unreadable = EnumSet.noneOf(WorkloadPart.class);
  final Map<String, Pod> pods = new TreeMap<>();

  /** The name of each pod that was created or deleted, in order. Its size is the pods' version. */
  final List<String> podHistory = new ArrayList<>();

  /** By the names of their members. */
  final Map<String, Claim> claims = new TreeMap<>();

  /** By uid, including those that were deleted. */
  final Map<String, Claim> everyClaim = new TreeMap<>();

  final List<Machine> machines = new ArrayList<>();
  private final Volume.Kind storage;
  OrdinalWindow window;
  Pod.Template template = Pod.Template.FIRST;
  Optional<String> calledOff = Optional.empty();
  Optional<InitialCluster> initialCluster = Optional.empty();
  Optional<RestorePod> restore = Optional.empty();

  /** The zone of the volume with the backups; empty if they are in a bucket. */
  Optional<Integer> zoneOfBackups = Optional.empty();

  /** Whether a quota or another rule of the namespace refuses new pods. */
  boolean refusesPods;

  boolean showsFormerVolumes = true;

  /** The uids of the pods that started with other CAs. */
  private Set<String> toRestart = Set.of();

  /**
   * The uids of the claims that were there before the StatefulSet; empty if their age is unknown.
   */
  Set<String> olderThanSet = Set.of();

  Optional<String> loginsRevokedAt = Optional.empty();
  String imageTag = "v3.6.16";
  Optional<DowngradeMark> downgrade = Optional.empty();
  long generation = 1;

  /** That generation when the initial cluster was last written. */
  long generationWhenTold = 1;

  /** The resource version of the initial cluster. */
  long initialClusterVersion;

  long second;

  /** How often a claim was mounted on another node than before. */
  int moves;

  private int uidsGiven;

  ControlPlane(Setup setup) {
    window = new OrdinalWindow(0, setup.size());
    storage = setup.storage();
    for (int place = 0; place < Network.MACHINES; place++) {
      machines.add(new Machine(place, place < setup.nodes()));
    }
  }

  /** What the controllers do in a second. */
  void control(Instant now) {
    second++;
    machines.forEach(machine -> machine.silentFor++);
    for (Pod pod : everyPod()) {
      Optional<Machine> machine = pod.node.flatMap(this::machine);
      pod.ready &= machine.map(Machine::reports).orElse(true);
      boolean wanted = pod instanceof RestorePod || window.contains(pod.ordinal);
      pod.terminating |= !wanted || machine.filter(Machine::isEvicted).isPresent();
      pod.leftOver = pod.node.isPresent() && machine.isEmpty() ? pod.leftOver + 1 : 0;
      boolean nobodyEndsIt =
          (pod.node.isEmpty() && pod.terminating) || machine.filter(Machine::isOff).isPresent();
      if (nobodyEndsIt || pod.leftOver > COLLECTED_AFTER) {
        remove(pod);
      }
    }
    window.ordinals().forEach(ordinal -> createIfMissing(ordinal, now));
    everyPod().stream().filter(pod -> pod.node.isEmpty()).forEach(this::schedule);
  }

  private List<Pod> everyPod() {
    List<Pod> all = new ArrayList<>(pods.values());
    restore.ifPresent(all::add);
    return all;
  }

  List<Pod> podsOn(Machine machine) {
    List<Pod> bound = everyPod();
    bound.removeIf(pod -> !machine.node.equals(pod.node.orElse("")));
    return bound;
  }

  private void createIfMissing(int ordinal, Instant now) {
    String name = World.CLUSTER.memberName(ordinal);
    if (!refusesPods && !pods.containsKey(name)) {
      Claim claim = ensureClaim(name, now);
      Pod pod = new Pod(name, ordinal, nextUid("pod"), claim, template);
      pod.made = Optional.of(now);
      pods.put(name, pod);
      podHistory.add(name);
    }
  }

  Claim ensureClaim(String member, Instant now) {
    Claim claim = claims.computeIfAbsent(member, any -> new Claim(nextUid("claim"), storage, now));
    everyClaim.putIfAbsent(claim.uid, claim);
    return claim;
  }

  Optional<Claim> claim(String member) {
    return Optional.ofNullable(claims.get(member));
  }

  /** All claims that this volume was ever bound to. */
  Stream<Claim> claimsOf(Volume volume) {
    return everyClaim.values().stream().filter(claim -> claim.volume == volume);
  }

  boolean wasBoundAgain(Volume volume) {
    return claimsOf(volume).count() > 1;
  }

  /** The claims, present or deleted, whose PersistentVolume is left. */
  Stream<Claim> claimsWithVolume() {
    return everyClaim.values().stream().filter(one -> one.volume.kept || claims.containsValue(one));
  }

  /** Where its volume can be had, apart from other pods, and best on the machine of its number. */
  private void schedule(Pod pod) {
    Volume volume = pod.claim.volume;
    Optional<Integer> zone =
        zoneOfBackups.filter(
            any -> pod instanceof RestorePod restore && restore.order.backup().isPresent());
    List<Machine> suitable =
        machines.stream()
            .filter(one -> one.takesPods() && one.zone == zone.orElse(one.zone))
            .toList();
    Optional<Machine> found =
        suitable.stream()
            .filter(volume::canBeOn)
            .min(
                Comparator.comparing((Machine one) -> podsOn(one).size())
                    .thenComparing(
                        one -> Math.floorMod(one.place - pod.ordinal, Network.MACHINES)));
    pod.detail = found.isPresent() ? "" : "Unschedulable";
    pod.node = found.map(one -> one.node);
    found.ifPresent(volume::provision);
    if (zone.isPresent() && pod instanceof RestorePod restore) {
      boolean misplaced = !suitable.isEmpty() && pod.claim.seemsEmpty();
      Cause trouble = misplaced ? Cause.EMPTY_VOLUME_MISPLACED : Cause.UNSCHEDULABLE;
      restore.cause = found.isPresent() ? Cause.OTHER : trouble;
    }
  }

  /** Whether its volume is on its node by now. One that a silent node has is left there. */
  boolean attach(Pod pod) {
    Volume volume = pod.claim.volume;
    if (volume.node.map(this::isDead).orElse(true)) {
      volume.node = pod.node;
      moves += pod.claim.lastNode.isEmpty() || pod.claim.lastNode.equals(pod.node) ? 0 : 1;
      pod.claim.lastNode = pod.node;
    }
    return volume.node.equals(pod.node) && !volume.destroyed;
  }

  /** Takes the volumes off a node that no pod uses there any more. */
  void detach(Machine machine) {
    for (Claim claim : everyClaim.values()) {
      boolean attached = claim.volume.isAttachable() && claim.volume.isOn(machine);
      if (attached && podsOn(machine).stream().noneMatch(pod -> pod.claim.volume == claim.volume)) {
        claim.volume.node = Optional.empty();
      }
    }
  }

  /** The pod's object is gone, and a claim that waited for that goes with it. */
  void remove(Pod pod) {
    if (pod instanceof RestorePod) {
      restore = Optional.empty();
      return;
    }
    pods.remove(pod.name);
    podHistory.add(pod.name);
    claim(pod.name).filter(claim -> claim.terminating).ifPresent(any -> claims.remove(pod.name));
  }

  String nextUid(String prefix) {
    return prefix + "-" + ++uidsGiven;
  }

  /** The machine that is this node; empty where that is gone. */
  Optional<Machine> machine(String node) {
    for (Machine one : machines) {
      if (one.exists && one.node.equals(node)) {
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  /** Whether the node is gone or off, so that nothing runs there. */
  private boolean isDead(String node) {
    return machine(node).map(Machine::isOff).orElse(true);
  }

  boolean has(Pod pod) {
    return pods.get(pod.name) == pod;
  }

  Optional<Pod> pod(String name) {
    return Optional.ofNullable(pods.get(name));
  }

  /** Nobody of the StatefulSet can run. Pods that are left over from deleted nodes cannot. */
  boolean rests() {
    return window.replicas() == 0
        && pods.values().stream().allMatch(pod -> pod.node.filter(this::isDead).isPresent());
  }

  WorkloadView view() {
    List<NodeView> nodes = machines.stream().filter(one -> one.exists).map(Machine::view).toList();
    return new WorkloadView(
            fact(WorkloadPart.STATEFUL_SET, Optional.of(statefulSet())),
            fact(WorkloadPart.PODS, pods.values().stream().map(pod -> pod.view(template)).toList()),
            fact(WorkloadPart.VOLUMES, claims.keySet().stream().map(this::volumeView).toList()),
            fact(WorkloadPart.NODES, nodes),
            fact(WorkloadPart.INITIAL_CLUSTER, initialCluster),
            Map.of(),
            List.of(),
            new Versions(
                Optional.of(Long.toString(initialClusterVersion)),
                claims.values().stream()
                    .collect(Collectors.toMap(claim -> claim.uid, Claim::version))))
        .withPodsVersion(fact(WorkloadPart.PODS, Integer.toString(podHistory.size())).value())
        .withNodesMayBeReadLater(unreadable.contains(WorkloadPart.NODES))
        .withNodesOfFormerVolumes(nodesOfFormerVolumes());
  }

  Map<String, Instant> heartbeats(Set<String> nodes) {
    return nodes.stream()
        .flatMap(node -> machine(node).stream())
        .collect(Collectors.toMap(one -> one.node, one -> one.heartbeat));
  }

  /** A PersistentVolume is not deleted while it is attached. */
  private Map<String, String> nodesOfFormerVolumes() {
    Map<String, String> nodes = new TreeMap<>();
    if (showsFormerVolumes
        && !unreadable.contains(WorkloadPart.NODES)
        && !unreadable.contains(WorkloadPart.VOLUMES)) {
      for (Claim claim : everyClaim.values()) {
        attachedTo(claim.volume)
            .filter(any -> claims.values().stream().noneMatch(one -> one.volume == claim.volume))
            .ifPresent(
                node ->
                    nodes.put(
                        PersistentVolumeView.firstClaim(claim.volume.name).orElseThrow(), node));
      }
    }
    return nodes;
  }

  private Optional<String> attachedTo(Volume volume) {
    return volume.node.filter(node -> volume.isAttachable() && machine(node).isPresent());
  }

  StatefulSetView statefulSet() {
    return new StatefulSetView(
            "set-uid",
            generation,
            calledOff,
            window,
            template.armedFor(),
            template.forceFlag(),
            Storage.CLAIM_PER_MEMBER,
            Optional.of(imageTag),
            template.serving(),
            toRestart)
        .withLoginsRevokedAt(loginsRevokedAt)
        .withDowngrade(downgrade)
        .withTemplateDigest(downgrade.map(any -> imageTag + template));
  }

  private VolumeView volumeView(String member) {
    Claim claim = claims.get(member);
    Volume volume = claim.volume;
    Fact<Reach> reach = fact(WorkloadPart.NODES, reachOf(volume));
    return new VolumeView(
            "etcd-data-" + member,
            member,
            claim.uid,
            true,
            claim.terminating,
            !olderThanSet.isEmpty() && !olderThanSet.contains(claim.uid),
            OptionalLong.empty(),
            claim.marks,
            Optional.of(new PersistentVolumeView(volume.name, reach, attachedTo(volume))),
            claim.unwanted)
        .withMade(Optional.of(claim.made));
  }

  Reach reachOf(Volume volume) {
    boolean hasNode = false;
    for (Machine one : machines) {
      if (one.exists && volume.canBeOn(one)) {
        if (!one.isOff()) {
          return Reach.MOUNTABLE;
        }
        hasNode = true;
      }
    }
    return hasNode || volume.isAttachable() ? Reach.NO_NODE : Reach.GONE;
  }

  /** Those whose claim or node was deleted. */
  Set<Volume> goneVolumes() {
    List<Volume> claimed = claims.values().stream().map(claim -> claim.volume).toList();
    return everyClaim.values().stream()
        .map(claim -> claim.volume)
        .filter(volume -> !claimed.contains(volume) || reachOf(volume) == Reach.GONE)
        .collect(Collectors.toSet());
  }

  <T> Fact<T> fact(WorkloadPart part, T value) {
    return unreadable.contains(part) ? Fact.unknown(part + " is unreadable") : Fact.known(value);
  }

  void scale(int replicas) {
    window = new OrdinalWindow(window.start(), replicas);
    generation++;
  }

  /** Changes something in the template that is neither the flag nor the scheme. */
  void editTemplate(int number) {
    apply(new Pod.Template(template.armedFor(), template.serving(), template.minor(), number));
  }

  /** As the operator does it: the pods are to restart, and could do so before as well. */
  void serveOverTls() {
    apply(new Pod.Template(template.armedFor(), Serving.TLS, template.minor(), template.number()));
  }

  void setImageTag(String tag) {
    if (!tag.equals(imageTag)) {
      imageTag = tag;
      apply(template.of(EtcdRelease.parse(tag).orElseThrow().minor()));
    }
  }

  void restartAllPods() {
    toRestart = pods.values().stream().map(pod -> pod.uid).collect(Collectors.toSet());
  }

  void armFor(Optional<String> incident) {
    apply(new Pod.Template(incident, template.serving(), template.minor(), template.number()));
  }

  void apply(Pod.Template next) {
    template = next;
    generation++;
  }
}
