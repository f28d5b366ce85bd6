package dev.requorum.core.sim;

import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import java.net.URI;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The running etcd processes, and the rules by which one starts. */
final class Members {

  /** Every member reports them, even after a restore, until they are cleared. */
  final Set<Alarm> alarms = new LinkedHashSet<>();

  /** Whether etcd lets the operator change nothing. */
  boolean denies;

  /** Replaces the linearizable member list in all answers. */
  Optional<Fact<List<Member>>> memberList = Optional.empty();

  /** Whether their certificates have expired, so that nobody can connect. */
  boolean expired;

  /** A copy, so that a process can end while the list is read. */
  List<Etcd> running = List.of();

  private final Map<String, Etcd> byPodUid = new TreeMap<>();
  private final Map<ClusterId, Store.Base> beginnings = new HashMap<>();
  private final World world;
  private long idsGiven = 0x100;

  Members(World world) {
    this.world = world;
  }

  MemberId nextId() {
    return new MemberId(idsGiven++);
  }

  Optional<Etcd> process(Pod pod) {
    return Optional.ofNullable(byPodUid.get(pod.uid));
  }

  /** Starts a member. Returns its last words if it exits at once. */
  Optional<String> start(Pod pod, Machine machine) {
    Optional<String> directory = machine.told.flatMap(InitialCluster::directory);
    if (pod.template.number() == Sandbox.MISTAKEN_TEMPLATE) {
      return Optional.of("flag provided but not defined");
    }
    if (world.disks.isInPieces(pod.claimUid, directory)) {
      return Optional.of("the data directory is in pieces");
    }
    Optional<Store> data =
        world.disks.get(pod.claimUid, directory).or(() -> firstStart(pod, machine));
    if (data.isEmpty()) {
      return Optional.of("couldn't find local name");
    }
    Store store = data.get();
    world.disks.put(pod.claimUid, directory, store);
    if (store.crashes) {
      return Optional.of("panic");
    }
    if (pod.template.forceFlag()) {
      if (!store.isVoter()) {
        return Optional.of("panic, a learner cannot be forced");
      }
      force(pod, store);
    } else if (store.isRemoved()) {
      return Optional.of("permanently removed from the cluster");
    }
    byPodUid.put(pod.uid, new Etcd(pod, machine, store));
    running = List.copyOf(byPodUid.values());
    return Optional.empty();
  }

  private void force(Pod pod, Store store) {
    if (store.members.size() > 1) {
      world.rebuildGuard.forces(pod, store);
      var origin =
          new Epoch.Origin(store.epoch, pod.armedFor.orElse("none"), pod.name, store.revision);
      store.epoch = world.ledger.begin(Optional.of(origin));
    }
    store.truncate(store.commit);
    store.propose(List.of(store.listed(store.id).orElseThrow()));
    store.commitTo(store.log.size());
  }

  private Optional<Store> firstStart(Pod pod, Machine machine) {
    Map<String, URI> told = machine.told.map(InitialCluster::members).orElseGet(TreeMap::new);
    URI own = told.get(pod.name);
    if (own == null || !own.getScheme().equals(pod.template.serving().scheme().word())) {
      return Optional.empty();
    }
    Optional<Store> fresh =
        switch (machine.told.orElseThrow().state()) {
          case NEW -> Optional.of(bootstrap(pod.name, told));
          case EXISTING -> join(machine, own, Set.copyOf(told.values()));
        };
    fresh.ifPresent(store -> mustBeANewMember(store, pod.name));
    return fresh;
  }

  private void mustBeANewMember(Store fresh, String pod) {
    boolean formerSelf =
        fresh.isVoter()
            && dataOf(fresh.cluster).anyMatch(old -> old.id.equals(fresh.id))
            && dataOf(fresh.cluster).noneMatch(old -> old.removed.contains(fresh.id));
    world.forbid(formerSelf, "%s is back under its old id with an empty disk", pod);
    boolean stranger =
        world.disks.all().findAny().isPresent() && dataOf(fresh.cluster).findAny().isEmpty();
    world.forbid(stranger, "%s started an empty cluster beside the one there was", pod);
  }

  private Stream<Store> dataOf(ClusterId cluster) {
    return world.disks.all().filter(store -> store.cluster.equals(cluster));
  }

  /** The ids follow from the configuration, as they do in etcd. */
  private Store bootstrap(String pod, Map<String, URI> told) {
    ClusterId cluster = new ClusterId(told.hashCode());
    List<Member> all = new ArrayList<>();
    told.forEach((name, url) -> all.add(new Member(bootstrapId(name), name, List.of(url), false)));
    boolean first = beginnings.isEmpty();
    beginnings.putIfAbsent(cluster, new Store.Base(1, all, new BitSet()));
    Optional<Epoch> begun = dataOf(cluster).findFirst().map(other -> other.epoch);
    Epoch epoch =
        begun.orElseGet(() -> first ? world.ledger.newest : world.ledger.begin(Optional.empty()));
    return new Store(bootstrapId(pod), cluster, beginnings.get(cluster), epoch);
  }

  private static MemberId bootstrapId(String pod) {
    return new MemberId(Integer.parseInt(pod.replaceAll(".*[^0-9]", "")) + 1);
  }

  /** It asks any member that answers, whether there is a leader or not. */
  private Optional<Store> join(Machine machine, URI own, Set<URI> urls) {
    for (Etcd other : running) {
      Store asked = other.store;
      boolean answers =
          !expired && !other.hangs && world.net.talk(machine.place, other.machine.place);
      if (answers && asked.peerUrls().equals(urls)) {
        return asked.members.stream()
            .filter(member -> member.peerUrls().contains(own))
            .findFirst()
            .map(self -> new Store(self.id(), asked.cluster, asked.members, asked.epoch));
      }
    }
    return Optional.empty();
  }

  /** Ends a process. Only a graceful end flushes its database. */
  void stop(Pod pod, boolean gracefully) {
    if (gracefully) {
      process(pod).ifPresent(one -> one.store.flush());
    }
    byPodUid.remove(pod.uid);
    running = List.copyOf(byPodUid.values());
  }
}
