package dev.requorum.operator.status;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryRecord;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds a turn, starting from a healthy cluster of three that demo-0 leads. */
public final class Turns {

  static final ClusterRef CLUSTER = new ClusterRef("test", "demo");
  static final String LOST = "2 of 3 voters are gone or down, so no leader can be elected";
  public static final Instant AT = Instant.parse("2026-01-31T12:00:00Z");

  private final List<Voter> voters = new ArrayList<>();

  private final List<PodView> pods = new ArrayList<>();
  private final Map<String, String> causes = new TreeMap<>();
  private Verdict verdict = Verdict.QUORATE;
  private Optional<List<Member>> members;

  private RecoveryRecord record = RecoveryRecord.empty();
  private Action action = Action.none();
  private Reason reason = Reason.AS_DESIRED;
  private String message = "3 members, as the manifest asks";
  private String why = "a quorum confirmed the member list";
  private boolean blocked;
  private Optional<Turn.Trouble> trouble = Optional.empty();

  private Turns() {
    List<Member> listed = new ArrayList<>();
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      listed.add(new Member(id(ordinal), CLUSTER.memberName(ordinal), List.of(), false));
      pods.add(pod(ordinal, true, ""));
      up(ordinal);
    }
    members = Optional.of(listed);
  }

  public static Turns healthy() {
    return new Turns();
  }

  static MemberId id(int ordinal) {
    return new MemberId(0x100 + ordinal);
  }

  static Turns lost(RecoveryRecord record) {
    Turns turn = healthy().record(record).missing(1, Missing.GONE, "its volume was deleted");
    return turn.missing(2, Missing.DOWN, "its pod does not run").noQuorum(Verdict.LOST, LOST);
  }

  Turns noQuorum(Verdict found, String because) {
    verdict = found;
    why = because;
    members = Optional.empty();
    return this;
  }

  /** The quorum lists these members, in this order. */
  Turns listed(Member... listed) {
    members = Optional.of(List.of(listed));
    return this;
  }

  Turns neverStarted() {
    voters.clear();

    noQuorum(Verdict.UNDETERMINED, "no membership is known and no member answers");
    return waiting(
        Reason.NEVER_BOOTSTRAPPED,
        "Waiting until all members are healthy for the first time: " + why);
  }

  public Turns up(int ordinal, String... errors) {
    return up(ordinal, status(ordinal, errors));
  }

  /** The database of this member has so many bytes, and so many in use. */
  public Turns database(int ordinal, long size, long inUse, String... errors) {
    return up(
        ordinal,
        Copy.with(Copy.with(status(ordinal, errors), "dbSize", size), "dbSizeInUse", inUse));
  }

  private Turns up(int ordinal, MemberStatus status) {
    return voter(Voter.up(id(ordinal), CLUSTER.memberName(ordinal), status));
  }

  /** This one is no voter. */
  public Turns without(int ordinal) {
    voters.removeIf(voter -> voter.id().equals(id(ordinal)));
    return this;
  }

  public Turns missing(int ordinal, Missing how, String detail) {
    WhyMissing cause = new WhyMissing(how, false, detail);
    return voter(Voter.missing(id(ordinal), CLUSTER.memberName(ordinal), cause));
  }

  Turns podTrouble(int ordinal, String detail) {
    pods.set(ordinal, pod(ordinal, false, detail));
    return this;
  }

  /** Kubernetes creates none of its pods. */
  Turns refused(String cause) {
    pods.forEach(pod -> causes.put(pod.name(), cause));
    pods.clear();
    return this;
  }

  public Turns record(RecoveryRecord stored) {
    record = stored;
    return this;
  }

  Turns evicting(Reason because, String inWords) {
    action = new Action.EvictPod("demo-1", "uid");
    return waiting(because, inWords);
  }

  public Turns waiting(Reason because, String inWords) {
    reason = because;
    message = inWords;
    return this;
  }

  public Turns blocked(Reason because, String inWords) {
    blocked = true;
    return waiting(because, inWords);
  }

  Turns trouble(boolean refused, String inWords) {
    trouble = Optional.of(new Turn.Trouble(refused, inWords));
    return this;
  }

  public StatusReport report() {
    return StatusReport.of(turn());
  }

  /** Calls a listener as the engine does. */
  public void tell(TurnListener listener, RecoveryRecord before) {
    listener.decided(observation(), before, turn().decision());
    listener.recorded(observation(), before, turn().decision());
    listener.acted(observation(), before, turn().decision());
  }

  public Turn turn() {
    return new Turn(
        observation(),
        new Assessment(verdict, voters, members, members.map(any -> id(0)), why),
        new Decision(record, action, reason, message, blocked, Duration.ofSeconds(1), List.of()),
        trouble,
        Duration.ofSeconds(1));
  }

  private Observation observation() {
    StatefulSetView statefulSet =
        new StatefulSetView(
            "uid", 1, new OrdinalWindow(0, 3), Optional.empty(), false, Storage.CLAIM_PER_MEMBER);
    WorkloadView workload =
        new WorkloadView(
            Fact.known(Optional.of(statefulSet)),
            Fact.known(pods),
            Fact.known(List.of()),
            Fact.known(List.of()),
            Fact.known(Optional.empty()),
            causes);
    var answers = voters.stream().collect(Collectors.toMap(Voter::name, Turns::answer));
    EtcdView etcd = new EtcdView(answers, members.map(Fact::known).orElse(Fact.unknown("none")));
    ClusterGoal goal = new ClusterGoal(CLUSTER, 3, ClusterGoal.Scheme.HTTP, Optional.empty());
    return new Observation(AT, goal, workload, etcd, Fact.unknown("not looked for"));
  }

  private Turns voter(Voter voter) {
    voters.removeIf(before -> before.id().equals(voter.id()));
    voters.add(voter);
    return this;
  }

  private static MemberAnswer answer(Voter voter) {
    return new MemberAnswer(
        new MemberEndpoint(voter.name(), URI.create("http://" + voter.name() + ":2379")),
        voter.status().map(Fact::known).orElse(Fact.unknown("refused")),
        Fact.unknown("not asked"));
  }

  private static MemberStatus status(int ordinal, String... errors) {
    var cluster = new ClusterId(7);
    var leader = Optional.of(id(0));
    String version = "3.6." + (16 - ordinal);
    return new MemberStatus(
        id(ordinal), cluster, leader, 2, 10, 10, 5, false, version, 4096, List.of(errors));
  }

  private static PodView pod(int ordinal, boolean running, String detail) {
    String name = CLUSTER.memberName(ordinal);
    var ip = Optional.of("10.0.0." + ordinal);
    var node = Optional.of("node");
    return new PodView(name, "uid", ip, node, running, running, false, false, false, 0, detail);
  }
}
