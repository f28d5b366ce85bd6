package dev.requorum.resources.status;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.Turn;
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
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeView;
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
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds a turn, starting from a healthy cluster of three that demo-0 leads. */
public final class Turns {

  static final ClusterRef CLUSTER = new ClusterRef("test", "demo");
  static final String LOST = "2 of 3 voters are gone or down, so no leader can be elected";
  public static final Instant AT = Instant.parse("2026-01-31T12:00:00Z");
  private static final String CALM = "3 members, as the manifest asks";
  private static final Duration SOON = Duration.ofSeconds(1);

  private final Map<Integer, Voter> voters = new TreeMap<>();
  private final List<PodView> pods = new ArrayList<>();
  private final Map<String, String> causes = new TreeMap<>();
  private final List<VolumeView> volumes = new ArrayList<>();
  private int newestPatch = 16;
  private Verdict verdict = Verdict.QUORATE;
  private ClusterGoal.Scheme scheme = ClusterGoal.Scheme.HTTP;
  private String why = "a quorum confirmed the member list";
  private Decision decision =
      new Decision(
          RecoveryRecord.empty(), Action.none(), Reason.AS_DESIRED, CALM, false, SOON, List.of());

  /** The members that a quorum lists, in this order. */
  final List<Member> listed = new ArrayList<>();

  private Turns() {}

  public static Turns healthy() {
    Turns turn = new Turns();
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      turn.listed.add(new Member(id(ordinal), CLUSTER.memberName(ordinal), List.of(), false));
      turn.pods.add(pod(ordinal, true, ""));
      turn.up(ordinal);
    }
    return turn;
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
    return this;
  }

  Turns neverStarted() {
    voters.clear();
    noQuorum(Verdict.UNDETERMINED, "no membership is known and no member answers");
    String waits = "Waiting until all members are healthy for the first time: ";
    return waiting(Reason.NEVER_BOOTSTRAPPED, waits + why);
  }

  public Turns up(int ordinal, String... errors) {
    return database(ordinal, 4096, 4096, errors);
  }

  /** The database of this member has so many bytes, and so many in use. */
  public Turns database(int ordinal, long size, long inUse, String... errors) {
    MemberId id = id(ordinal);
    var cluster = new ClusterId(7);
    var leader = Optional.of(id(0));
    String version = "3.6." + (newestPatch - ordinal);
    var status =
        new MemberStatus(
            id, cluster, leader, 2, 10, 10, 5, false, version, size, List.of(errors), inUse);
    voters.put(ordinal, Voter.up(id, CLUSTER.memberName(ordinal), status));
    return this;
  }

  public Turns overTls() {
    scheme = ClusterGoal.Scheme.HTTPS;
    return this;
  }

  /** Later databases are of etcd 3.6: demo-0 has this patch, and each next member one less. */
  public Turns patch(int newest) {
    newestPatch = newest;
    return this;
  }

  /** This member has a claim of so many bytes. */
  public Turns claim(int ordinal, long capacity, VolumeMarks marks) {
    String member = CLUSTER.memberName(ordinal);
    var bytes = OptionalLong.of(capacity);
    volumes.add(
        new VolumeView(member, member, member, true, false, false, bytes, marks, Optional.empty()));
    return this;
  }

  /** This one is no voter. */
  public Turns without(int ordinal) {
    voters.remove(ordinal);
    return this;
  }

  public Turns missing(int ordinal, Missing how, String detail) {
    WhyMissing cause = new WhyMissing(how, false, detail);
    voters.put(ordinal, Voter.missing(id(ordinal), CLUSTER.memberName(ordinal), cause));
    return this;
  }

  Turns podTrouble(int ordinal, String detail) {
    pods.set(ordinal, pod(ordinal, false, detail));
    return this;
  }

  Turns outdated(int ordinal) {
    pods.set(ordinal, Copy.with(pods.get(ordinal), "outdated", true));
    return this;
  }

  /** Kubernetes creates none of its pods. */
  Turns refused(String cause) {
    pods.forEach(pod -> causes.put(pod.name(), cause));
    pods.clear();
    return this;
  }

  public Turns record(RecoveryRecord stored) {
    return deciding("next", stored);
  }

  Turns evicting(Reason because, String inWords) {
    return waiting(because, inWords).deciding("action", new Action.EvictPod("demo-1", "uid"));
  }

  public Turns waiting(Reason because, String inWords) {
    return deciding("reason", because).deciding("message", inWords);
  }

  public Turns blocked(Reason because, String inWords) {
    return waiting(because, inWords).deciding("blocked", true);
  }

  private Turns deciding(String component, Object value) {
    decision = Copy.with(decision, component, value);
    return this;
  }

  public StatusReport report() {
    return StatusReport.of(turn());
  }

  public Turn turn() {
    Optional<List<Member>> members =
        verdict == Verdict.QUORATE ? Optional.of(listed) : Optional.empty();
    List<Voter> all = List.copyOf(voters.values());
    var answers = all.stream().collect(Collectors.toMap(Voter::name, Turns::answer));
    EtcdView etcd = new EtcdView(answers, members.map(Fact::known).orElse(Fact.unknown("none")));
    ClusterGoal goal = new ClusterGoal(CLUSTER, 3, scheme, Optional.empty());
    var assessment = new Assessment(verdict, all, members, members.map(any -> id(0)), why);
    var seen = new Observation(AT, goal, workload(), etcd);
    return new Turn(seen, assessment, decision, Optional.empty(), SOON);
  }

  private WorkloadView workload() {
    var three = new OrdinalWindow(0, 3);
    var set =
        new StatefulSetView("uid", 1, three, Optional.empty(), false, Storage.CLAIM_PER_MEMBER);
    return new WorkloadView(
        Fact.known(Optional.of(set)),
        Fact.known(pods),
        Fact.known(volumes),
        Fact.known(List.of()),
        Fact.known(Optional.empty()),
        causes);
  }

  private static MemberAnswer answer(Voter voter) {
    return new MemberAnswer(
        new MemberEndpoint(voter.name(), URI.create("http://" + voter.name() + ":2379")),
        voter.status().map(Fact::known).orElse(Fact.unknown("refused")),
        Fact.unknown("not asked"));
  }

  private static PodView pod(int ordinal, boolean running, String detail) {
    String name = CLUSTER.memberName(ordinal);
    var ip = Optional.of("10.0.0." + ordinal);
    var node = Optional.of("node");
    return new PodView(name, "uid", ip, node, running, running, false, false, false, 0, detail);
  }
}
