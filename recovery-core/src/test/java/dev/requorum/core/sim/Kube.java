package dev.requorum.core.sim;

import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the API server stores of one cluster, and the controllers that work upon it. */
final class Kube {

  /** For how long a node is taken for reporting after it fell silent, in seconds. */
  static final int SILENCE_NOTICED_AFTER = 8;

  /** For how long a node is silent before the pods on it are deleted, in seconds. */
  private static final int EVICTED_AFTER = 20;

  /** For how long pods stay after their node was deleted, in seconds. */
  private static final int COLLECTED_AFTER = 10;

  /** What the API server answers while it refuses new pods. */
  static final String REFUSAL = "pods are forbidden: failed quota: must specify limits.cpu";

  record Claim(String uid, boolean terminating) {}

  final Set<WorkloadPart> unreadable = EnumSet.noneOf(WorkloadPart.class);
  final Map<String, Pod> pods = new TreeMap<>();
  final Map<String, Claim> claims = new TreeMap<>();

  /** What is or was behind a claim, by its uid. */
  final Map<String, Volume> volumes = new TreeMap<>();

  final Map<String, VolumeMarks> marks = new TreeMap<>();

  /** The uids of claims whose owner wants another volume. */
  final Set<String> unwanted = new TreeSet<>();

  final List<Machine> machines = new ArrayList<>();
  private final Volume.Kind storage;
  OrdinalWindow window;
  Pod.Template template = Pod.Template.FIRST;
  Optional<String> armedFor = Optional.empty();
  Optional<String> calledOff = Optional.empty();
  Optional<InitialCluster> initialCluster = Optional.empty();
  Optional<RestorePod> restore = Optional.empty();

  /** Whether a quota or another rule of the namespace refuses new pods. */
  boolean refusesPods;

  long generation = 1;
  long second;

  /** Where the data of each claim was used last, and how often that changed. */
  private final Map<String, String> users = new TreeMap<>();

  int moves;

  private int uidsGiven;

  Kube(Setup setup) {
    window = new OrdinalWindow(0, setup.size());
    storage = setup.storage();
    for (int place = 0; place < Net.MACHINES; place++) {
      machines.add(new Machine(place, place < setup.nodes()));
    }
  }

  /** What the controllers do in a second. */
  void control() {
    second++;
    for (Pod pod : everyPod()) {
      Optional<Machine> machine = pod.node.flatMap(this::machine);
      boolean silent = machine.filter(one -> !reports(one)).isPresent();
      pod.ready &= !silent;
      boolean wanted = pod instanceof RestorePod || window.contains(pod.ordinal);
      pod.terminating |= !wanted || machine.filter(this::isEvicted).isPresent();
      pod.leftOver = pod.node.isPresent() && machine.isEmpty() ? pod.leftOver + 1 : 0;
      boolean nobodyEndsIt =
          (pod.node.isEmpty() && pod.terminating) || machine.filter(this::isOff).isPresent();
      if (nobodyEndsIt || pod.leftOver > COLLECTED_AFTER) {
        remove(pod);
      }
    }
    window.ordinals().forEach(this::createIfMissing);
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

  private void createIfMissing(int ordinal) {
    String name = World.CLUSTER.memberName(ordinal);
    if (!refusesPods && !pods.containsKey(name)) {
      String claimUid = ensureClaim(name);
      Pod pod = new Pod(name, ordinal, nextUid("pod"), claimUid);
      pod.template = template;
      pod.armedFor = armedFor;
      pods.put(name, pod);
    }
  }

  /** Creates the member's claim if it is missing, and returns its uid. */
  String ensureClaim(String member) {
    String uid = claims.computeIfAbsent(member, any -> new Claim(nextUid("claim"), false)).uid();
    volumes.putIfAbsent(uid, new Volume(storage, uid));
    return uid;
  }

  /** All claims that the volume of this one was ever bound to. */
  List<String> sameVolume(String claim) {
    return volumes.keySet().stream()
        .filter(other -> volumes.get(other) == volumes.get(claim))
        .toList();
  }

  /** Has a volume bound to a new claim of its member. */
  String bind(String member, Volume volume) {
    Claim claim = new Claim(nextUid("claim"), false);
    claims.put(member, claim);
    volumes.put(claim.uid(), volume);
    return claim.uid();
  }

  Optional<Claim> claim(String member) {
    return Optional.ofNullable(claims.get(member));
  }

  VolumeMarks marksOf(String claimUid) {
    return marks.getOrDefault(claimUid, VolumeMarks.none());
  }

  /** The PersistentVolumes that are there, by the claims that have or had them. */
  Map<String, String> volumesLeft() {
    Set<String> claimed = claims.values().stream().map(Claim::uid).collect(Collectors.toSet());
    return volumes.entrySet().stream()
        .filter(one -> one.getValue().kept || claimed.contains(one.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().name));
  }

  /** Where its volume can be had, apart from other pods, and best on the machine of its number. */
  private void schedule(Pod pod) {
    Volume volume = volumes.get(pod.claimUid);
    Optional<Machine> found =
        machines.stream()
            .filter(one -> takesPods(one) && volume.canBeOn(one))
            .min(
                Comparator.comparing((Machine one) -> podsOn(one).size())
                    .thenComparing(one -> Math.floorMod(one.place - pod.ordinal, Net.MACHINES)));
    pod.detail = found.isPresent() ? "" : "Unschedulable";
    pod.node = found.map(one -> one.node);
    found.ifPresent(volume::provision);
  }

  boolean takesPods(Machine machine) {
    return reports(machine) && !machine.outOfService && !machine.cordoned;
  }

  /** Whether its volume is on its node by now. One that a silent node has is left there. */
  boolean attach(Pod pod) {
    Volume volume = volumes.get(pod.claimUid);
    if (volume.node.flatMap(this::machine).map(this::isOff).orElse(true)) {
      volume.node = pod.node;
      String node = pod.node.orElseThrow();
      moves += node.equals(Optional.ofNullable(users.put(pod.claimUid, node)).orElse(node)) ? 0 : 1;
    }
    return volume.node.equals(pod.node) && !volume.destroyed;
  }

  /** Takes the volumes off a node that no pod uses there any more. */
  void detach(Machine machine) {
    volumes.forEach(
        (claim, volume) -> {
          if (volume.isAttachable()
              && volume.isOn(machine)
              && podsOn(machine).stream().noneMatch(pod -> pod.claimUid.equals(claim))) {
            volume.node = Optional.empty();
          }
        });
  }

  /** The pod's object is gone, and a claim that waited for that goes with it. */
  void remove(Pod pod) {
    if (pod instanceof RestorePod) {
      restore = Optional.empty();
      return;
    }
    pods.remove(pod.name);
    claim(pod.name).filter(Claim::terminating).ifPresent(any -> claims.remove(pod.name));
  }

  String nextUid(String prefix) {
    return prefix + "-" + ++uidsGiven;
  }

  /** The machine that is this node; empty where that is gone. */
  Optional<Machine> machine(String node) {
    return machines.stream().filter(one -> one.exists && one.node.equals(node)).findFirst();
  }

  long silentFor(Machine machine) {
    return second - machine.lastContact;
  }

  boolean reports(Machine machine) {
    return machine.exists && silentFor(machine) < SILENCE_NOTICED_AFTER;
  }

  /** Tainted as out of service, and silent: Kubernetes ignores the taint before. */
  boolean isOff(Machine machine) {
    return machine.outOfService && !reports(machine);
  }

  boolean isEvicted(Machine machine) {
    return silentFor(machine) >= EVICTED_AFTER;
  }

  boolean has(Pod pod) {
    return pods.get(pod.name) == pod;
  }

  Optional<Pod> pod(String name) {
    return Optional.ofNullable(pods.get(name));
  }

  /** Nobody of the StatefulSet can run. Pods that are left over from deleted nodes cannot. */
  boolean rests() {
    Predicate<String> dead = node -> machine(node).map(this::isOff).orElse(true);
    return window.replicas() == 0
        && pods.values().stream().allMatch(pod -> pod.node.filter(dead).isPresent());
  }

  WorkloadView view() {
    return new WorkloadView(
        fact(WorkloadPart.STATEFUL_SET, Optional.of(statefulSet())),
        fact(WorkloadPart.PODS, pods.values().stream().map(pod -> pod.view(template)).toList()),
        fact(WorkloadPart.VOLUMES, claims.keySet().stream().map(this::volumeView).toList()),
        fact(WorkloadPart.NODES, nodeViews()),
        fact(WorkloadPart.INITIAL_CLUSTER, initialCluster));
  }

  StatefulSetView statefulSet() {
    return new StatefulSetView(
        "set-uid",
        generation,
        calledOff,
        window,
        armedFor,
        template.forceFlag(),
        Storage.CLAIM_PER_MEMBER,
        Optional.of("v3.6.16"),
        template.serving(),
        Set.of());
  }

  private List<NodeView> nodeViews() {
    return machines.stream()
        .filter(machine -> machine.exists)
        .map(m -> new NodeView(m.node, reports(m), isOff(m)))
        .toList();
  }

  private VolumeView volumeView(String member) {
    String uid = claims.get(member).uid();
    Volume volume = volumes.get(uid);
    Fact<Reach> reach = fact(WorkloadPart.NODES, reachOf(uid));
    return new VolumeView(
        "etcd-data-" + member,
        member,
        uid,
        true,
        claims.get(member).terminating(),
        false,
        OptionalLong.empty(),
        marksOf(uid),
        Optional.of(new PersistentVolumeView(volume.name, reach, silentNode(volume))),
        unwanted.contains(uid));
  }

  /** Where a node reports, what it has is what its pods have. */
  private Optional<String> silentNode(Volume volume) {
    return volume.node.filter(
        node -> volume.isAttachable() && machine(node).filter(one -> !reports(one)).isPresent());
  }

  Reach reachOf(String claimUid) {
    Volume volume = volumes.get(claimUid);
    List<Machine> nodes =
        machines.stream().filter(one -> one.exists && volume.canBeOn(one)).toList();
    if (nodes.isEmpty() && !volume.isAttachable()) {
      return Reach.GONE;
    }
    return nodes.stream().allMatch(this::isOff) ? Reach.NO_NODE : Reach.MOUNTABLE;
  }

  <T> Fact<T> fact(WorkloadPart part, T value) {
    return unreadable.contains(part) ? Fact.unknown(part + " is unreadable") : Fact.known(value);
  }

  void scale(int replicas) {
    window = new OrdinalWindow(window.start(), replicas);
    generation++;
  }

  /** Somebody changes something in the template that is not the flag. */
  void editTemplate(int number) {
    template = new Pod.Template(template.forceFlag(), template.serving(), number);
    generation++;
  }

  /** As the operator does it: the pods are to restart, and could do so before as well. */
  void serveOverTls() {
    template = new Pod.Template(template.forceFlag(), Serving.TLS, template.number());
    generation++;
  }

  void changeTemplate(boolean forceFlag, Optional<String> mark) {
    template = new Pod.Template(forceFlag, template.serving(), template.number());
    armedFor = mark;
    generation++;
  }
}
