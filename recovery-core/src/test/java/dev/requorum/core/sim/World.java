package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** All that is simulated: machines, network, etcd, Kubernetes, operators, clients and the time. */
final class World {

  static final ClusterRef CLUSTER = new ClusterRef("etcd", "demo");

  /** How old a look may be that an API server answers, in seconds. */
  static final int STALEST = 3;

  /** What Kubernetes showed at some second, and what was true then for each operator. */
  record Look(WorkloadView view, Set<Volume> gone, Map<OperatorProcess, GroundTruth> truths) {}

  final Setup setup;
  final Report report;
  final ControlPlane kube;
  final Raft raft;
  final Kubelets kubelets;
  final List<OperatorProcess> operators;
  final Network net = new Network();
  final Disks disks = new Disks(this);
  final DiskPods diskPods = new DiskPods(this);
  final EtcdRuntime etcd = new EtcdRuntime(this);
  final Lives lives = new Lives(this);
  final AuditedRecords records = new AuditedRecords(this);
  final Knowable knowable = new Knowable(this);
  final Approvals approvals = new Approvals(this);
  final RestoreQuota quota = new RestoreQuota(this);
  final Buckets buckets = new Buckets(this);
  final BackupTries tries = new BackupTries(this);
  final BackupRequests backupRequests = new BackupRequests(this);
  final StoredLogs logs = new StoredLogs(this);
  final LogShippers shippers = new LogShippers(this);
  final RestoreRequests restores = new RestoreRequests(this);
  final Certificates certificates = new Certificates(this);
  final Snapshots snapshots = new Snapshots(this);
  final ClusterVersions versions = new ClusterVersions(this);
  final Checks checks;
  final List<Look> looks = new ArrayList<>();

  /** Of either operator. */
  Decision lastDecision;

  boolean keepsLooks;
  boolean openEarly;

  /** False for an operator whose adapters neither read disks nor compare hashes. */
  boolean readsDisks;

  /** Whether a test moves it through a {@link Sandbox}, where clocks do not go with its seconds. */
  boolean byHand;

  // What the owner of the cluster asks for.
  RecoveryPolicy policy = Setup.POLICY;

  /** So many more times, a rebuild gets no place because other clusters have them all. */
  int turnsWithoutPlace;

  int size;
  RecoveryWish.Mode mode;
  Strategy strategy;
  boolean backsUp;
  boolean keepsLog;
  boolean asksForLog;
  boolean defragments;
  Optional<String> acknowledged = Optional.empty();
  Optional<String> approved = Optional.empty();
  Optional<Integer> chosen = Optional.empty();
  Optional<Duration> longestSession = Optional.of(Duration.ofMinutes(10));
  Optional<Instant> compareAfter = Optional.empty();

  /** How far a {@link Sandbox} has moved the clocks of operators and kubelets. */
  Duration clocksAhead = Duration.ZERO;

  private final Chance chance;
  private Instant now = Instant.parse("2026-01-31T12:00:00Z");
  private int writes;

  World(Setup setup, long seed, Report report) {
    this.setup = setup;
    this.report = report;
    size = setup.size();
    mode = setup.mode();
    strategy = setup.strategy();
    openEarly = setup.openEarly();
    chance = new Chance(() -> afterSplit(seed));
    checks = new Checks(this);
    operators = List.of(new OperatorProcess(this, 0), new OperatorProcess(this, 1));
    kube = new ControlPlane(setup);
    raft = new Raft(this, new Chance(() -> new SplittableRandom(seed).split()));
    kubelets = new Kubelets(this, kube, etcd);
    Map<String, URI> all = new TreeMap<>();
    kube.window.ordinals().forEach(one -> all.put(CLUSTER.memberName(one), goal().peerUrl(one)));
    kube.initialCluster = Optional.of(new InitialCluster(InitialCluster.State.NEW, all));
  }

  /** The numbers that are left when elections have got their own. */
  private static SplittableRandom afterSplit(long seed) {
    SplittableRandom numbers = new SplittableRandom(seed);
    numbers.split();
    return numbers;
  }

  /** Returns -1 for a name that is no member's. */
  static int ordinal(String name) {
    return CLUSTER.ordinalOf(name).orElse(-1);
  }

  ClusterGoal goal() {
    RecoveryWish wish =
        new RecoveryWish(
            mode,
            Optional.of(strategy),
            approved,
            RecoveryWish.defaults().maxBackupAge(),
            chosen,
            longestSession);
    return new ClusterGoal(CLUSTER, size, ClusterGoal.Scheme.HTTP, acknowledged, wish)
        .comparingAfter(compareAfter)
        .restoringTo(Fact.known(List.copyOf(restores.open)));
  }

  void keepLog() {
    backsUp = true;
    keepsLog = true;
    asksForLog = true;
  }

  void acknowledgeLoss() {
    acknowledged = unacknowledged().findFirst().or(() -> acknowledged);
  }

  void approvePlan() {
    record().ongoing().filter(incident -> incident.plan().isPresent()).ifPresent(this::approve);
  }

  private void approve(Incident incident) {
    Optional<String> hash = incident.plan().map(RecoveryPlan::hash);
    if (!hash.equals(approved)) {
      approved = hash;
      approvals.approves(incident);
    }
  }

  /** These have no plan on record: only the message names their hash. */
  void approveAsked() {
    String message = operator(0).last.message();
    if (operator(0).last.reason() == Reason.AWAITING_APPROVAL
        && message.matches(".*To (replace|remove|use) it.*")) {
      approved = Optional.of(message.substring(message.lastIndexOf('=') + 1));
      rebuilding().ifPresent(one -> lives.approvedReturns.add(one.id()));
    }
  }

  /** Fails the story if this happened, which no {@link Invariant} is about. */
  void forbid(boolean happened, String format, Object... arguments) {
    if (happened) {
      report.wrong(format, arguments);
    }
  }

  Instant now() {
    return now;
  }

  Instant timeOnMachines() {
    return now.plus(clocksAhead);
  }

  /** Lets time pass. The world moves with each whole second. */
  void pass(Duration time) {
    long from = now.getEpochSecond();
    now = now.plusMillis(time.toMillis());
    LongStream.range(from, now.getEpochSecond()).forEach(each -> second());
  }

  /** Moves all clocks on, if the cluster is whole and no pod is at work. */
  void skipHours(int hours) {
    if (isWhole() && record().ongoing().isEmpty() && tries.find(CLUSTER).isEmpty()) {
      now = now.plus(Duration.ofHours(hours));
      checks.backups.hindered();
    }
  }

  void second() {
    etcd.running.forEach(Etcd::second);
    kube.control(now);
    kubelets.second();
    diskPods.second();
    raft.second();
    versions.second();
    etcd.running.forEach(one -> one.serves |= openEarly);
    if (chance.nextInt(100) < setup.busy()) {
      write();
    }
    tries.second();
    shippers.second();
    if (certificates.askedSince.isPresent()) {
      certificates.second();
    }
    List<Etcd> leaders = leaders();
    checks.lead(leaders);
    for (Etcd leader : leaders) {
      knowable.leads(leader);
      snapshots.memberLeads();
    }
    if (keepsLooks) {
      var truths =
          operators.stream()
              .collect(Collectors.toMap(one -> one, one -> GroundTruth.of(this, one)));
      looks.add(new Look(kube.view(), kube.goneVolumes(), truths));
      looks.subList(0, Math.max(0, looks.size() - STALEST)).clear();
    }
  }

  /** Writes through each member that takes itself for the leader. True if any acknowledges it. */
  boolean write() {
    boolean taken = false;
    for (Etcd one : etcd.running) {
      if (one.leads && !one.hangs) {
        int number = writes++;
        one.data.write(number);
        if (raft.commits(one)) {
          taken = true;
          lives.acknowledged(one.data, number);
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

  Optional<Incident> incident(String id) {
    return record().incidents().filter(one -> one.id().equals(id)).findFirst();
  }

  Optional<Incident> rebuilding() {
    return record().incident().filter(incident -> incident.phase() == Phase.REBUILDING);
  }

  boolean isSurvivor(String name) {
    return rebuilding().flatMap(Incident::survivor).map(Survivor::name).equals(Optional.of(name));
  }

  OperatorProcess operator(int number) {
    return operators.get(number % 2);
  }

  Machine machine(int place) {
    return kube.machines.get(place);
  }

  /** Whether its kubelet and the API server hear each other now. */
  boolean isInTouch(Machine machine) {
    return machine.on && machine.exists && net.talk(machine.place, Network.API);
  }

  Replica member(int ordinal) {
    return member(CLUSTER.memberName(ordinal));
  }

  Replica member(String name) {
    return new Replica(this, name);
  }

  Stream<Etcd> running() {
    return etcd.running.stream();
  }

  Stream<Etcd> running(MemberId id) {
    return running().filter(one -> one.data.id.equals(id));
  }

  List<Etcd> leaders() {
    return running().filter(one -> !one.data.foreign && raft.isConfirmed(one)).toList();
  }

  /** Whether each member that is asked for is a voter, runs, and follows one leader. */
  boolean isWhole() {
    return isWholeWith(size);
  }

  boolean isWholeWith(int voters) {
    List<Etcd> leaders = leaders();
    if (leaders.size() != 1) {
      return false;
    }
    DataDir led = leaders.get(0).data;
    Stream<Etcd> followers = running().filter(one -> one.leader.equals(Optional.of(led.id)));
    return etcd.alarms.stream().allMatch(alarm -> led.listed(alarm.member()).isPresent())
        && led.members.size() == voters
        && led.voters() == voters
        && followers.filter(one -> one.data.log.size() == led.log.size()).count() == voters;
  }

  /** Whether it serves and votes, with sound data of the newest life on its claim. */
  boolean couldSurvive(Etcd one) {
    DataDir data = one.data;
    return one.serves && isCurrent(data) && data.isVoter() && !data.corrupt && hasClaim(one);
  }

  /** Whether etcd can run on it as a voter of this cluster, and it has no wrong value. */
  boolean isUsable(DataDir data) {
    return !data.foreign
        && data.base.isPresent()
        && data.isVoter()
        && !data.isDamaged()
        && !data.corrupt
        && !data.wentBack
        && !data.isRemoved()
        && !removedMembers().contains(data.id);
  }

  boolean hasClaim(Etcd one) {
    return member(one.name).data().equals(Optional.of(one.data));
  }

  /** The directory in which a member that starts now looks for its data. */
  Optional<String> directory() {
    return kube.initialCluster.flatMap(InitialCluster::directory);
  }

  /** Is empty unless the claim of this member has the data of its id. */
  Optional<DataDir> dataOf(Member member) {
    return member(member.podName()).data().filter(data -> data.id.equals(member.id()));
  }

  Stream<DataDir> claimedData() {
    return kube.claims.values().stream().flatMap(claim -> claim.data(directory()).stream());
  }

  Set<DataDir> reachableData() {
    return Stream.concat(claimedData(), running().map(one -> one.data)).collect(Collectors.toSet());
  }

  boolean isCurrent(DataDir data) {
    return data.epoch == lives.newest;
  }

  /** All data of the newest life, even if it was lost. */
  Stream<DataDir> currentData() {
    return disks.all().filter(this::isCurrent);
  }

  List<MemberId> learners() {
    return leaders().stream()
        .flatMap(leader -> leader.data.members.stream())
        .filter(Member::learner)
        .map(Member::id)
        .toList();
  }

  /** The volumes that members were last seen with or that were passed over, if they are left. */
  Stream<Claim> volumesOfMembers() {
    Set<String> uids = new HashSet<>(record().volumesToKeep());
    record().lastKnown().members().forEach(one -> one.volumeUid().ifPresent(uids::add));
    return kube.claimsWithVolume()
        .filter(left -> kube.claimsOf(left.volume).anyMatch(one -> uids.contains(one.uid)));
  }

  Set<MemberId> removedMembers() {
    return currentData().flatMap(data -> data.removed.stream()).collect(Collectors.toSet());
  }
}
