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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The running etcd processes, and the rules by which one starts. */
final class EtcdRuntime {

  /** Every member reports them, even after a restore, until they are cleared. */
  final Set<Alarm> alarms = new LinkedHashSet<>();

  /** Whether etcd lets the operator change nothing. */
  boolean denies;

  /** Whether databases go on listing promoted members as learners, as before 3.5.20. */
  boolean forgetsPromotions;

  /** Members whose pod has the template of this number demand a login that the operator lacks. */
  Optional<Integer> locksOutWith = Optional.empty();

  /** Replaces the linearizable member list in all answers. */
  Optional<Fact<List<Member>>> memberList = Optional.empty();

  /** Whether their certificates have expired, so that nobody can connect. */
  boolean expired;

  /** In the place of the latest patch release of a member's minor version. */
  Optional<String> reportedRelease = Optional.empty();

  /** A copy, so that a process can end while the list is read. */
  List<Etcd> running = List.of();

  private final Map<String, Etcd> byPodUid = new TreeMap<>();
  private final Map<ClusterId, DataDir.Base> beginnings = new HashMap<>();
  private final World world;
  private long idsGiven = 0x100;

  EtcdRuntime(World world) {
    this.world = world;
  }

  boolean locksOut(Etcd one) {
    return locksOutWith.equals(Optional.of(one.pod.template.number()));
  }

  MemberId nextId() {
    return new MemberId(idsGiven++);
  }

  Optional<Etcd> process(Pod pod) {
    return Optional.ofNullable(byPodUid.get(pod.uid));
  }

  /** Starts a member. Returns its last words if it exits at once. */
  Optional<String> start(Pod pod, Machine machine) {
    pod.files = pod.files.or(() -> Optional.of(world.certificates.handedOut));
    Optional<String> directory = machine.told.flatMap(InitialCluster::directory);
    if (pod.template.number() == Sandbox.MISTAKEN_TEMPLATE) {
      return Optional.of("flag provided but not defined");
    }
    if (pod.claim.inPieces.contains(directory.orElse(""))) {
      return Optional.of("the data directory is in pieces");
    }
    world.checks.fenceFirst.starts(pod, directory);
    // A pod that was deleted by force has the same disk as a claim that is bound to it since.
    Claim claim = world.kube.everyClaim.getOrDefault(pod.claim.volume.claimUid, pod.claim);
    DataDir data = claim.data(directory).or(() -> firstStart(pod, machine)).orElse(null);
    if (data == null) {
      return Optional.of("couldn't find local name");
    }
    claim.directories.put(directory.orElse(""), data);
    claim.volume.hadMember = true;
    claim.volume.hadOwnMember |= !data.foreign;
    data.walDamaged &= !data.repaired;
    data.databaseDamaged &= !data.repaired;
    if (data.wentBack) {
      return Optional.of("tocommit(9) is out of range [lastIndex(8)]");
    }
    if (!data.opensWith(pod.template.minor())) {
      world.report.count("starts on data of a newer etcd");
      return Optional.of("invalid downgrade");
    }
    if (data.crashes || data.isDamaged()) {
      return Optional.of("panic");
    }
    if (pod.template.forceFlag()) {
      if (!data.isVoter()) {
        return Optional.of("panic, a learner cannot be forced");
      }
      force(pod, data);
    } else if (data.isRemoved()) {
      return Optional.of("permanently removed from the cluster");
    }
    byPodUid.put(pod.uid, new Etcd(pod, machine, data));
    running = List.copyOf(byPodUid.values());
    return Optional.empty();
  }

  private void force(Pod pod, DataDir data) {
    if (data.members.size() > 1) {

      String incident = pod.template.armedFor().orElseThrow();
      world.checks.oneCopy.forces(pod.name, incident, data);
      data.epoch = world.lives.rebuild(data.epoch, incident, pod.name, data.revision);
    }
    data.truncate(data.commit);
    data.propose(List.of(data.listed(data.id).orElseThrow()));
    data.commitTo(data.log.size());
  }

  private Optional<DataDir> firstStart(Pod pod, Machine machine) {
    Map<String, URI> told = machine.told.map(InitialCluster::members).orElseGet(TreeMap::new);
    URI own = told.get(pod.name);
    if (own == null || !own.getScheme().equals(pod.template.serving().scheme().word())) {
      return Optional.empty();
    }
    Optional<DataDir> fresh =
        switch (machine.told.orElseThrow().state()) {
          case NEW ->
              own.getHost().startsWith(pod.name)
                  ? Optional.of(bootstrap(pod.name, told))
                  : Optional.empty();
          case EXISTING ->
              join(pod, machine, own, Set.copyOf(told.values()))
                  .filter(data -> !(data.isVoter() && cameAndWentUnseen(pod)));
        };
    fresh.ifPresent(data -> world.checks.startsEmpty(data, pod.name));
    return fresh;
  }

  /** No operator can wait for such a pod before it promotes the next one of that name. */
  private boolean cameAndWentUnseen(Pod pod) {
    return !pod.shown && !world.kube.has(pod);
  }

  private Stream<DataDir> dataOf(ClusterId cluster) {
    return world.disks.all().filter(data -> data.cluster.equals(cluster));
  }

  /** The ids follow from the configuration, as they do in etcd. */
  private DataDir bootstrap(String pod, Map<String, URI> told) {
    ClusterId cluster = new ClusterId(told.hashCode());
    List<Member> all = new ArrayList<>();
    told.forEach((name, url) -> all.add(new Member(bootstrapId(name), name, List.of(url), false)));
    boolean first = beginnings.isEmpty();
    beginnings.putIfAbsent(cluster, new DataDir.Base(1, all, new BitSet()));
    Optional<Epoch> begun = dataOf(cluster).findFirst().map(other -> other.epoch);
    Epoch epoch =
        begun.orElseGet(() -> first ? world.lives.newest : world.lives.begin(Optional.empty()));
    return new DataDir(bootstrapId(pod), cluster, beginnings.get(cluster), epoch);
  }

  private static MemberId bootstrapId(String pod) {
    return new MemberId(Integer.parseInt(pod.replaceAll(".*[^0-9]", "")) + 1);
  }

  /**
   * It asks any other member that answers, whether there is a leader or not. Those whose pods are
   * deleted come first, as after a stale DNS answer.
   */
  private Optional<DataDir> join(Pod pod, Machine machine, URI own, Set<URI> urls) {
    for (Etcd other :
        running.stream().sorted(Comparator.comparing(one -> world.kube.has(one.pod))).toList()) {
      DataDir asked = other.data;
      boolean answers =
          !expired && !other.hangs && world.net.talk(machine.place, other.machine.place);
      if (answers && !other.name.equals(pod.name) && asked.peerUrls().equals(urls)) {
        if (asked.agreed.downgrading() || asked.agreed.minor() > pod.template.minor()) {
          return Optional.empty();
        }
        return asked.members.stream()
            .filter(member -> member.peerUrls().contains(own))
            .findFirst()
            .map(self -> joined(self.id(), asked));
      }
    }
    return Optional.empty();
  }

  private DataDir joined(MemberId id, DataDir asked) {
    DataDir data = new DataDir(id, asked.cluster, asked.members, asked.epoch).withVersionOf(asked);
    data.joinedFormerLife = !world.isCurrent(asked);
    return data;
  }

  /** Ends the pod's process gracefully, which flushes its database. */
  void stop(Pod pod) {
    process(pod).ifPresent(one -> one.data.flush());
    process(pod).ifPresent(this::kill);
  }

  void kill(Etcd one) {
    byPodUid.remove(one.pod.uid);
    running = List.copyOf(byPodUid.values());
  }
}
