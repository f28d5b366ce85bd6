package dev.requorum.core.sim;

import dev.requorum.core.engine.Ports;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Everything but the operators: machines, network, etcd, API server, clients, and the time. */
final class World {

  static final ClusterRef CLUSTER = new ClusterRef("etcd", "demo");

  /** How old a look may be that an API server answers, in seconds. */
  static final int STALEST = 3;

  /** What Kubernetes showed at some second, and what was true then for each operator. */
  record Look(WorkloadView view, Map<Seat, Truth> truths) {}

  final Setup setup;
  final Report report;
  final Kube kube;
  final Raft raft;
  final Kubelets kubelets;
  final List<Seat> seats;
  final Net net = new Net();
  final Disks disks = new Disks(this);
  final Members members = new Members(this);
  final Ledger ledger = new Ledger(this);
  final AuditedRecords records = new AuditedRecords(this);
  final CommitmentGuard commitments = new CommitmentGuard(this);
  final RebuildGuard rebuildGuard = new RebuildGuard(this);
  final GrowthGuard growthGuard = new GrowthGuard(this);
  final List<Look> looks = new ArrayList<>();
  boolean keepsLooks;
  boolean openEarly;

  // What the owner of the cluster asks for.
  int size;
  RecoveryWish.Mode mode;
  Strategy strategy;
  Optional<String> acknowledged = Optional.empty();
  Optional<String> approved = Optional.empty();

  private final SplittableRandom chance;
  private Instant now = Instant.parse("2026-01-31T12:00:00Z");
  private int writes;

  World(Setup setup, long seed, Report report) {
    this.setup = setup;
    this.report = report;
    size = setup.size();
    mode = setup.mode();
    strategy = setup.strategy();
    openEarly = setup.openEarly();
    chance = new SplittableRandom(seed);
    seats = List.of(new Seat("operator A", setup.place(0)), new Seat("operator B", setup.place(1)));
    kube = new Kube(setup);
    raft = new Raft(this, chance.split());
    kubelets = new Kubelets(this);
    Map<String, URI> all = new TreeMap<>();
    kube.window.ordinals().forEach(one -> all.put(CLUSTER.memberName(one), goal().peerUrl(one)));
    kube.initialCluster = Optional.of(new InitialCluster(InitialCluster.State.NEW, all));
  }

  /** Returns -1 for a name that is no member's. */
  static int ordinal(String name) {
    return CLUSTER.ordinalOf(name).orElse(-1);
  }

  Ports ports(Seat seat, InstantSource clock) {
    AskedMembers etcd = new AskedMembers(this, seat);
    return new Ports(
        new Acts(this, kube, seat),
        etcd,
        etcd,
        new RestoreActs(this, kube, seat),
        records,
        records,
        clock);
  }

  ClusterGoal goal() {
    RecoveryWish wish = new RecoveryWish(mode, Optional.of(strategy), approved);
    return new ClusterGoal(CLUSTER, size, ClusterGoal.Scheme.HTTP, acknowledged, wish);
  }

  void acknowledgeLoss() {
    acknowledged = unacknowledged().findFirst().or(() -> acknowledged);
  }

  void approvePlan() {
    approved =
        record().ongoing().flatMap(Incident::plan).map(RecoveryPlan::hash).or(() -> approved);
  }

  /** Fails the story if this happened. */
  void forbid(boolean happened, String format, Object... arguments) {
    if (happened) {
      report.wrong(format, arguments);
    }
  }

  Instant now() {
    return now;
  }

  /** Lets time pass. The world moves with each whole second. */
  void pass(Duration time) {
    long from = now.getEpochSecond();
    now = now.plusMillis(time.toMillis());
    LongStream.range(from, now.getEpochSecond()).forEach(each -> second());
  }

  void second() {
    members.running.forEach(one -> one.store.flush());
    kube.control();
    kubelets.second();
    new Upkeep(this).second();
    raft.second();
    members.running.forEach(one -> one.serves |= openEarly);
    if (chance.nextInt(100) < setup.busy()) {
      write();
    }
    List<Etcd> leaders = leaders();
    forbid(leaders.size() > 1, "two clusters take writes: %s", leaders);
    for (Etcd leader : leaders) {
      ledger.mustHaveAllWrites(leader);
      commitments.quorumLastThere = kube.second;
    }
    if (keepsLooks) {
      var truths = seats.stream().collect(Collectors.toMap(one -> one, one -> Truth.of(this, one)));
      looks.add(new Look(kube.view(), truths));
    }
  }

  /** Writes through each member that takes itself for the leader. True if any acknowledges it. */
  boolean write() {
    boolean taken = false;
    for (Etcd one : members.running) {
      if (one.leads && !one.hangs) {
        int number = writes++;
        one.store.write(number);
        if (raft.commits(one)) {
          taken = true;
          ledger.acknowledged(one.store, number);
          report.detail("write %d is acknowledged by %s", number, one.name);
        }
      }
    }
    return taken;
  }

  RecoveryRecord record() {
    return records.all.get(records.all.size() - 1);
  }

  Stream<String> unacknowledged() {
    return record().incidents().filter(Incident::unacknowledged).map(Incident::id);
  }

  Optional<Incident> rebuilding() {
    return record().incident().filter(incident -> incident.phase() == Phase.REBUILDING);
  }

  boolean isSurvivor(String name) {
    return rebuilding().flatMap(Incident::survivor).map(Survivor::name).equals(Optional.of(name));
  }

  Machine machine(int place) {
    return kube.machines.get(place);
  }

  MemberSlot member(int ordinal) {
    return member(CLUSTER.memberName(ordinal));
  }

  MemberSlot member(String name) {
    return new MemberSlot(this, name);
  }

  Stream<Etcd> running() {
    return members.running.stream();
  }

  Stream<Etcd> running(MemberId id) {
    return running().filter(one -> one.store.id.equals(id));
  }

  List<Etcd> leaders() {
    return running().filter(one -> !one.store.foreign && raft.isConfirmed(one)).toList();
  }

  /** Whether each member that is asked for is a voter, runs, and follows one leader. */
  boolean isWhole() {
    List<Etcd> leaders = leaders();
    if (leaders.size() != 1) {
      return false;
    }
    Store led = leaders.get(0).store;
    Stream<Etcd> followers = running().filter(one -> one.leader.equals(Optional.of(led.id)));
    return members.alarms.stream().allMatch(alarm -> led.listed(alarm.member()).isPresent())
        && led.members.size() == size
        && led.voters() == size
        && followers.filter(one -> one.store.log.size() == led.log.size()).count() == size;
  }

  /** Whether it serves and votes, with sound data of the newest life on its claim. */
  boolean couldSurvive(Etcd one) {
    Store store = one.store;
    return one.serves && isCurrent(store) && store.isVoter() && !store.corrupt && hasClaim(one);
  }

  boolean hasClaim(Etcd one) {
    return member(one.name).data().equals(Optional.of(one.store));
  }

  /** The directory in which a member that starts now looks for its data. */
  Optional<String> directory() {
    return kube.initialCluster.flatMap(InitialCluster::directory);
  }

  Optional<Store> dataOn(String claimUid) {
    return disks.get(claimUid, directory());
  }

  /** Is empty unless the claim of this member has the data of its id. */
  Optional<Store> dataOf(Member member) {
    return member(member.podName()).data().filter(store -> store.id.equals(member.id()));
  }

  Stream<Store> claimedData() {
    return kube.claims.values().stream().flatMap(claim -> dataOn(claim.uid()).stream());
  }

  Set<Store> reachableData() {
    return Stream.concat(claimedData(), running().map(one -> one.store))
        .collect(Collectors.toSet());
  }

  boolean isCurrent(Store store) {
    return store.epoch == ledger.newest;
  }

  /** All data of the newest life, even if it was lost. */
  Stream<Store> currentData() {
    return disks.all().filter(this::isCurrent);
  }

  Set<MemberId> removedMembers() {
    return currentData().flatMap(store -> store.removed.stream()).collect(Collectors.toSet());
  }
}
