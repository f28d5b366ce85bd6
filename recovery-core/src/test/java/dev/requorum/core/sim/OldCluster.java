package dev.requorum.core.sim;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.move.SourceObjects;
import dev.requorum.ports.move.SourceObjects.Trait;
import java.net.URI;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The source of a move: members on machines that are no nodes, and what its owner can do to them.
 */
final class OldCluster implements SourceObjects {
  static final int FIRST_MACHINE = 6;
  static final Map<String, String> LABELS = Map.of("app", "old");

  final List<Pod> pods = new ArrayList<>();
  final Set<Trait> traits = EnumSet.noneOf(Trait.class);
  final Set<Pod> down = new HashSet<>();
  final Set<Pod> offForGood = new HashSet<>();
  Map<String, String> selector = LABELS;
  int replicas;
  boolean readable = true;

  private final World world;
  private final boolean inStatefulSet;

  OldCluster(World world, int size, boolean inStatefulSet) {
    this.world = world;
    this.inStatefulSet = inStatefulSet;
    replicas = size;
    Map<String, URI> all = new TreeMap<>();
    for (int i = 0; i < size; i++) {
      pods.add(new Pod("old-" + i, i, world.kube.nextUid("pod"), newClaim(), world.kube.template));
      all.put(
          "old-" + i,
          URI.create(
              "http://old-%d.%s:2380".formatted(i, inStatefulSet ? "old.etcd.svc" : "example")));
    }
    pods.forEach(
        pod -> machine(pod).told = Optional.of(new InitialCluster(InitialCluster.State.NEW, all)));
  }

  private Claim newClaim() {
    Claim claim = new Claim(world.kube.nextUid("claim"), Volume.Kind.LOCAL, world.timeOnMachines());
    world.kube.everyClaim.put(claim.uid, claim);
    return claim;
  }

  Machine machine(Pod pod) {
    return world.machine(FIRST_MACHINE + pod.ordinal);
  }

  static URI clientUrl(Pod pod) {
    return URI.create("http://" + pod.ip + ":2379");
  }

  Stream<Etcd> running() {
    return pods.stream().flatMap(pod -> world.etcd.process(pod).stream());
  }

  /** Starts the members that are to run, and stops the others. */
  void supervise() {
    for (Pod pod : pods) {
      if (pod.ordinal >= replicas || down.contains(pod) || offForGood.contains(pod)) {
        world.etcd.stop(pod);
      } else if (world.etcd.process(pod).isEmpty()) {
        world.etcd.start(pod, machine(pod));
      }
    }
  }

  /** All start on empty disks, and make another cluster with the same ids, at this revision. */
  void startAnew(long revision) {
    DataDir first = pods.get(0).claim.data(Optional.empty()).orElseThrow();
    DataDir.Base base =
        new DataDir.Base(revision, first.base.orElseThrow().members(), new BitSet());
    Epoch other = new Epoch(-1, Optional.empty());
    replicas = pods.size();
    for (Pod pod : pods) {
      world.etcd.stop(pod);
      DataDir empty = new DataDir(base.members().get(pod.ordinal).id(), first.cluster, base, other);
      empty.foreign = true;
      world.disks.empty(pod.claim, Optional.empty());
      pod.claim.directories.put("", empty);
    }
    supervise();
    refuseUnknownPeers();
  }

  /** etcd opens no stream to a member that it does not list. */
  void refuseUnknownPeers() {
    pods.stream()
        .filter(pod -> pod.claim.holds(data -> data.foreign))
        .forEach(
            pod ->
                IntStream.range(0, world.setup.operator())
                    .forEach(node -> world.net.cut(node, machine(pod).place)));
  }

  /** As the hook of Bitnami's chart does it. */
  void removeUnknownMembers() {
    for (Etcd leader : world.leaders()) {
      for (Member member : leader.data.members) {
        if (World.ordinal(member.podName()) >= 0
            && leader.leads
            && !leader.data.changesMembership()
            && leader.data.voters() > 1) {
          leader.data.propose(
              leader.data.members.stream().filter(one -> !one.id().equals(member.id())).toList());
          world.raft.commits(leader);
        }
      }
    }
  }

  @Override
  public Fact<Optional<OldSet>> statefulSet(ClusterRef ref) {
    Set<String> existing =
        pods.stream()
            .filter(pod -> pod.ordinal < replicas || world.etcd.process(pod).isPresent())
            .map(pod -> pod.name)
            .collect(Collectors.toSet());
    return fact(
        Optional.of(
                new OldSet(ref, new OrdinalWindow(0, replicas), existing, traits, Set.of("old")))
            .filter(any -> inStatefulSet));
  }

  @Override
  public Fact<Map<String, Map<String, String>>> selectors(String namespace) {
    return fact(Map.of("old", selector));
  }

  private <T> Fact<T> fact(T value) {
    return readable ? Fact.known(value) : Fact.unknown("connection refused");
  }
}
