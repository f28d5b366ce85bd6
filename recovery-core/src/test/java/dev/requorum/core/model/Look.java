package dev.requorum.core.model;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.disk.DiskFixture;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.growth.Growth;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.net.URI;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One look at a cluster, and what is on record of it. It begins as a healthy, sealed cluster with
 * voter 0 leading, and each of the {@link Phrases} makes one thing different.
 */
public final class Look {

  public static final ClusterRef CLUSTER = Sandbox.CLUSTER;
  public static final ClusterId OURS = new ClusterId(0xc1);
  public static final Instant AT = Instant.parse("2026-01-31T12:00:00Z");

  private static final Pattern WORDS = Pattern.compile("(?:(\\d+) voters?)?(.*)");

  final Map<Integer, Member> members = new TreeMap<>();
  final Map<Integer, MemberStatus> answers = new TreeMap<>();
  final Map<Integer, ClusterId> servingPeersOnly = new TreeMap<>();
  final Set<Integer> refusing = new HashSet<>();
  final Map<Integer, String> tlsFailures = new TreeMap<>();
  final Map<Integer, PodView> pods = new TreeMap<>();
  final Map<Integer, VolumeView> volumes = new TreeMap<>();
  final Map<Integer, NodeView> nodes = new TreeMap<>();
  final Map<String, String> causes = new TreeMap<>();
  final Map<String, String> dataElsewhere = new TreeMap<>();
  final Set<String> keptVolumes = new HashSet<>();
  final Map<Integer, Optional<Fact<DiskContent>>> readings = new TreeMap<>();
  final Map<MemberId, DataHash> hashes = new TreeMap<>();
  final Set<WorkloadPart> unreadable = EnumSet.noneOf(WorkloadPart.class);
  final Map<String, String> nodesOfFormerVolumes = new TreeMap<>();
  final Map<String, Optional<Instant>> otherHeartbeats = new TreeMap<>();
  boolean mayListNodes = true;
  Instant at = AT;
  Optional<Instant> readingsStarted = Optional.empty();
  ClusterGoal goal;
  RecoveryRecord record;
  Optional<StatefulSetView> statefulSet;
  public Optional<InitialCluster> initialCluster = Optional.of(InitialCluster.sealed());
  Optional<Fact<List<Member>>> otherMemberList = Optional.empty();
  Optional<MemberId> leader = Optional.of(id(0));
  public Fact<Optional<RestoreView>> restore = Fact.known(Optional.empty());
  Fact<Optional<String>> refusal = Fact.known(Optional.empty());
  public Fact<Remains> remains = Fact.known(Remains.nothing());
  Fact<Optional<LogRecord.Chain>> log = Fact.known(Optional.empty());
  public Fact<List<DiskReading>> disks = Fact.known(List.of());

  private Look(int size) {
    goal = new ClusterGoal(CLUSTER, size, ClusterGoal.Scheme.HTTP, Optional.empty());
    OrdinalWindow all = new OrdinalWindow(0, size);
    statefulSet =
        Optional.of(
            new StatefulSetView(
                "set-uid",
                1,
                all,
                Optional.empty(),
                false,
                Storage.CLAIM_PER_MEMBER,
                Optional.of("v3.6.16")));
    IntStream.range(0, size).forEach(ordinal -> member(ordinal, false).runs(ordinal));
    record = RecoveryRecord.empty().withLastKnown(knownNow());
  }

  /** Reads words such as {@code 5 voters; no leader; 0 1 gone}. Without a number, there are 3. */
  public static Look of(String words) {
    MatchResult parts = WORDS.matcher(words).results().findFirst().orElseThrow();
    return new Look(parts.group(1) == null ? 3 : Integer.parseInt(parts.group(1)))
        .but(parts.group(2));
  }

  /** Changes this look as the phrases say. */
  public Look but(String phrases) {
    Phrases.apply(this, phrases);
    return this;
  }

  public static MemberId id(int ordinal) {
    return new MemberId(0x100 + ordinal);
  }

  /** The id of a member that was added anew at this ordinal. */
  public static MemberId newId(int ordinal) {
    return new MemberId(0x200 + ordinal);
  }

  public static String name(int ordinal) {
    return CLUSTER.memberName(ordinal);
  }

  // These set one component of a record, for what no phrase says.

  public Look answer(int ordinal, String component, Object value) {
    answers.put(
        ordinal,
        with(answers.getOrDefault(ordinal, status(ordinal, false, leader)), component, value));
    return this;
  }

  public Look pod(int ordinal, String component, Object value) {
    pods.put(ordinal, with(pods.get(ordinal), component, value));
    return this;
  }

  public Look volume(int ordinal, String component, Object value) {
    volumes.put(ordinal, with(volumes.get(ordinal), component, value));
    return this;
  }

  Look set(String component, Object value) {
    statefulSet = statefulSet.map(set -> with(set, component, value));
    return this;
  }

  /** This ordinal's member is listed, and answers as a follower of the leader. */
  Look member(int ordinal, boolean learner) {
    members.put(
        ordinal, new Member(id(ordinal), name(ordinal), List.of(goal.peerUrl(ordinal)), learner));
    answers.put(ordinal, status(ordinal, learner, leader));
    return this;
  }

  void runs(int ordinal) {
    claim(ordinal, "claim-" + ordinal);
    node(ordinal, true, false);
    pod(ordinal, true, true);
  }

  void claim(int ordinal, String uid) {
    volumes.put(
        ordinal, new VolumeView("etcd-data-" + name(ordinal), name(ordinal), uid, true, false));
  }

  void node(int ordinal, boolean reporting, boolean outOfService) {
    nodes.put(ordinal, new NodeView("node-" + ordinal, reporting, outOfService));
  }

  void pod(int ordinal, boolean running, boolean ready) {
    Optional<String> ip = Optional.of("10.0.0." + ordinal);
    Optional<String> node = Optional.of("node-" + ordinal);
    pods.put(
        ordinal,
        new PodView(
            name(ordinal), "pod-" + ordinal, ip, node, ready, running, false, false, false, 0, ""));
  }

  void follows(int ordinal, Optional<MemberId> whom) {
    MemberStatus was = answers.get(ordinal);
    // Copy.with is too slow for the brute force of QuorumRuleProperties.
    boolean unchanged = was.equals(status(ordinal, false, was.leader()));
    answers.put(ordinal, unchanged ? status(ordinal, false, whom) : with(was, "leader", whom));
  }

  private static MemberStatus status(int ordinal, boolean learner, Optional<MemberId> leader) {
    return new MemberStatus(
        id(ordinal), OURS, leader, 3, 50, 50, 40, learner, "3.6.16", 1, List.of());
  }

  // The outcome.

  public Observation seen() {
    Observation seen =
        new Observation(at, goal, workload(), etcd(), restore, refusal, remains)
            .withDisks(disks)
            .withLog(log)
            .withKeptVolumes(keptVolumes)
            .withHashes(hashes.isEmpty() ? Optional.empty() : Optional.of(Map.copyOf(hashes)));
    return readings.isEmpty()
        ? seen
        : DiskFixture.withReadings(seen, record, readings, readingsStarted);
  }

  /** The record without an incident. Phrases change it only if they speak of the record. */
  public RecoveryRecord record() {
    return record;
  }

  public LastKnown lastKnown() {
    return record.lastKnown();
  }

  public Situation situation() {
    return new Situation(seen(), assess(), record, RecoveryPolicy.defaults());
  }

  public Assessment assess() {
    return QuorumAssessor.assess(seen(), lastKnown());
  }

  /** Decides as the engine does. */
  public Decision decide(RecoveryRecord before) {
    return decide(before, RecoveryPolicy.defaults());
  }

  public Decision decide(RecoveryRecord before, RecoveryPolicy policy) {
    return new Recovery(seen(), before, policy, SurvivorHealth.leadsItself()).decide();
  }

  /** The turn that an engine takes on this look, with the record that goes with it. */
  public Turn turn() {
    return turn(record());
  }

  public Turn turn(RecoveryRecord before) {
    Decision decision = decide(before);
    return new Turn(seen(), assess(), decision, Optional.empty(), decision.recheckAfter());
  }

  /** A turn that has left this record, whatever the core would decide. */
  public Turn turnEndingWith(RecoveryRecord after) {
    Turn turn = turn();
    return with(turn, "decision", with(turn.decision(), "next", after));
  }

  public NextStep growth() {
    return Growth.next(seen(), assess(), record, RecoveryPolicy.defaults())
        .orElse(NextStep.hold(Reason.AS_DESIRED, "nothing left"));
  }

  List<MemberId> voters() {
    return members.values().stream().filter(one -> !one.learner()).map(Member::id).toList();
  }

  /** What would be known had a quorum confirmed the members listed now. */
  LastKnown knownNow() {
    return new LastKnown(
        true, Optional.of(OURS), members.keySet().stream().map(this::known).toList());
  }

  private KnownMember known(int ordinal) {
    Optional<MemberStatus> status = Optional.ofNullable(answers.get(ordinal));
    return new KnownMember(
        members.get(ordinal).id(),
        members.get(ordinal).podName(),
        members.get(ordinal).learner(),
        Optional.ofNullable(volumes.get(ordinal)).map(VolumeView::uid),
        Optional.of("node-" + ordinal),
        status.map(MemberStatus::revision).orElse(0L),
        status.map(any -> AT));
  }

  private WorkloadView workload() {
    return new WorkloadView(
            fact(WorkloadPart.STATEFUL_SET, statefulSet),
            fact(WorkloadPart.PODS, List.copyOf(pods.values())),
            fact(WorkloadPart.VOLUMES, List.copyOf(volumes.values())),
            fact(WorkloadPart.NODES, List.copyOf(nodes.values())),
            fact(WorkloadPart.INITIAL_CLUSTER, initialCluster),
            causes)
        .withNodesMayBeReadLater(mayListNodes && unreadable.contains(WorkloadPart.NODES))
        .withNodesOfFormerVolumes(nodesOfFormerVolumes)
        .withDataElsewhere(dataElsewhere)
        .withHeartbeats(heartbeats());
  }

  private Map<String, Instant> heartbeats() {
    Map<String, Instant> all = new TreeMap<>();
    nodes.values().stream().filter(NodeView::reporting).forEach(node -> all.put(node.name(), at));
    otherHeartbeats.forEach((node, time) -> all.compute(node, (any, was) -> time.orElse(null)));
    return all;
  }

  private <T> Fact<T> fact(WorkloadPart part, T value) {
    return unreadable.contains(part) ? Fact.unknown(part + " is unreadable") : Fact.known(value);
  }

  private EtcdView etcd() {
    Fact<List<Member>> list = Fact.known(List.copyOf(members.values()));
    Map<String, MemberAnswer> all = new TreeMap<>();
    pods.keySet().forEach(ordinal -> all.put(name(ordinal), answerOf(ordinal, list)));
    return new EtcdView(all, otherMemberList.orElse(list));
  }

  private MemberAnswer answerOf(int ordinal, Fact<List<Member>> list) {
    MemberStatus status = answers.get(ordinal);
    return new MemberAnswer(
        new MemberEndpoint(name(ordinal), URI.create("http://10.0.0." + ordinal + ":2379")),
        status == null
            ? Fact.unknown(
                refusing.contains(ordinal) ? "etcdserver: user name is empty" : "no answer")
            : Fact.known(status),
        status == null || status.learner() ? Fact.unknown("no answer") : list,
        status == null ? Optional.ofNullable(servingPeersOnly.get(ordinal)) : Optional.empty(),
        Optional.ofNullable(tlsFailures.get(ordinal)));
  }
}
