package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Survivor;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks each decision to rebuild: it waited long enough, is approved, and takes the latest data.
 */
final class DecisionChecks {

  /** What the members could have told an operator at one instant. */
  private record Answers(Map<MemberId, Long> leaderLastHeard, Map<DataDir, Long> revisions) {}

  /** Present if the operator has stood still since it last asked the members. */
  private Optional<Answers> beforeStandstill = Optional.empty();

  private long quorumLastSeen;

  /** When a look could last tell from Kubernetes that there may be a quorum. */
  private long quorumLastShown;

  private final Map<MemberId, Long> leaderLastHeard = new HashMap<>();
  private OperatorProcess lastToLook;

  /** When each operator's last look showed a quorum, until that turn's record is stored. */
  private final Map<OperatorProcess, Long> sightings = new HashMap<>();

  /** A round of turns keeps the wish that it began with. Empty in a {@link Sandbox}. */
  private Optional<RecoveryWish> wishOfTurn = Optional.empty();

  private Set<Volume> goneAtLook = Set.of();

  /** How often the operators took turns to look since one of them saw a quorum. */
  private int handovers;

  /** Whether a human had approved the last rebuild when it began, or a later plan of it. */
  private boolean approved;

  /** Whether the last turn saw an approval of the plan on record, whenever that was given. */
  private boolean approvedByNow;

  private String committedPlan = "";

  private final World world;

  DecisionChecks(World world) {
    this.world = world;
  }

  void leads(Etcd leader) {
    for (Etcd one : world.etcd.running) {
      if (one.leader.equals(leader.leader) && showsItsTerm(one.data)) {
        leaderLastHeard.put(one.data.id, world.kube.second);
      }
    }
  }

  /**
   * etcd reports the term of the last entry that it applied. So once a member has forgotten a
   * leader, its status shows that one only if it has learned of a commit in that term.
   */
  private static boolean showsItsTerm(DataDir data) {
    return data.position(data.commit).term() == data.term;
  }

  /** Nobody can know of a leader behind a cut before the silence of its node is noticed. */
  private boolean showsInKubernetes(Etcd leader) {
    return (world.kube.has(leader.pod) && world.isInTouch(leader.machine))
        || !leader.machine.reports();
  }

  /** The volumes are those that were gone at the instant which the look shows. */
  void looks(OperatorProcess operator, Set<Volume> gone) {
    goneAtLook = gone;
    handovers += lastToLook != null && lastToLook != operator ? 1 : 0;
    lastToLook = operator;
    List<Etcd> leaders = world.leaders();
    if (leaders.stream().anyMatch(this::showsInKubernetes)) {
      quorumLastShown = world.kube.second;
    }
    boolean hasAddresses = !world.kube.unreadable.contains(WorkloadPart.PODS);
    if (hasAddresses
        && leaders.stream().anyMatch(one -> GroundTruth.isHeard(world, one, operator))) {
      sightings.put(operator, world.kube.second);
    } else {
      sightings.remove(operator);
    }
  }

  /** No later turn can know of a quorum that was seen in a turn whose record was not stored. */
  void recorded(OperatorProcess operator) {
    if (sightings.containsKey(operator)) {
      quorumLastSeen = Math.max(quorumLastSeen, sightings.remove(operator));
      handovers = 0;
    }
  }

  /** An operator that stood still goes on from its own look, whatever has happened since. */
  void standsStillDuring(Runnable meanwhile) {
    Set<Volume> gone = goneAtLook;
    Answers answers = knowableAnswers();
    meanwhile.run();
    goneAtLook = gone;
    beforeStandstill = Optional.of(answers);
  }

  void asksMembers() {
    beforeStandstill = Optional.empty();
  }

  private Answers knowableAnswers() {
    return beforeStandstill.orElseGet(
        () ->
            new Answers(
                Map.copyOf(leaderLastHeard),
                world
                    .running()
                    .collect(
                        Collectors.toMap(one -> one.data, one -> one.data.revision, Math::max))));
  }

  /** Whether it is gone, or was at the instant which the last look shows. */
  boolean seemsGone(Volume volume) {
    return goneAtLook.contains(volume) || world.kube.reachOf(volume) == Reach.GONE;
  }

  /** Each rebuild uses up an attempt, so none may begin that the same look would end. */
  void decided(Observation seen, RecoveryRecord before, Decision decision) {
    wishOfTurn = Optional.of(seen.goal().recovery());
    world.forbid(
        mode() == RecoveryWish.Mode.NEVER
            && !before.replacements().containsAll(decision.next().replacements()),
        "began to replace a member in mode Never");
    world.forbid(
        decision.action() instanceof Action.DiscardVolume
            && !seen.etcd().linearizableMembers().isKnown(),
        "decided to discard a volume without a quorum");
    if (decision.action() instanceof Action.Restore restore && !restore.order().replays()) {
      omitsLog(seen, decision.next().incident().flatMap(Incident::plan).orElseThrow());
    }
    Optional<String> plan = before.ongoing().flatMap(Incident::plan).map(RecoveryPlan::hash);
    approvedByNow = plan.isPresent() && seen.goal().recovery().approvedPlan().equals(plan);
    approved |= approvedByNow && !plan.equals(Optional.of(committedPlan));
    if (decision.next().attempts() > before.attempts()) {
      Decision next =
          new Recovery(seen, decision.next(), world.policy, SurvivorHealth.leadsItself()).decide();
      next.next()
          .incident()
          .filter(Incident::abandoned)
          .ifPresent(one -> world.report.wrong("began a rebuild in vain: %s", one.message()));
    }
  }

  private RecoveryWish.Mode mode() {
    return wishOfTurn.map(RecoveryWish::mode).orElse(world.mode);
  }

  void committed(Incident incident) {
    world.report.count("rebuilds committed to");
    Survivor survivor = incident.survivor().orElseThrow();
    RecoveryPlan plan = incident.plan().orElseThrow();
    // Only a member that answers can prove a quorum between two looks.
    boolean answered = survivor.basis() == Survivor.Basis.ANSWERED && plan.backup().isEmpty();
    Optional<Integer> choice = wishOfTurn.map(RecoveryWish::survivor).orElse(world.chosen);
    boolean chosen = choice.equals(Optional.of(survivor.ordinal()));
    Answers answers = knowableAnswers();
    if (!chosen && !world.snapshots.hasNotServed()) {
      long knowable =
          Math.max(quorumLastShown, answers.leaderLastHeard().getOrDefault(survivor.id(), 0L));
      mustHaveWaited(survivor, world.kube.second - (answered ? knowable : quorumLastSeen));
    }
    approved = world.approved.equals(Optional.of(plan.hash()));
    committedPlan = plan.hash();
    boolean allowed = approved || mode() == RecoveryWish.Mode.AUTOMATIC;
    world.forbid(!allowed, "committed to a rebuild that nobody approved");
    world.forbid(mode() == RecoveryWish.Mode.NEVER, "committed to a rebuild in mode Never");
    for (Etcd one : world.etcd.running) {
      if (!chosen
          && world.couldSurvive(one)
          && world.operators.stream()
              .allMatch(operator -> GroundTruth.isHeard(world, one, operator))
          && one.data.term >= survivor.raftTerm()
          && answers.revisions().getOrDefault(one.data, 0L) > survivor.revision()
          && !hasInItsLog(survivor, one.data)) {
        world.report.wrong(
            "chose %s at revision %d although %s answers with %d",
            survivor.name(), survivor.revision(), one.name, one.data.revision);
      }
    }
  }

  /** Only a human gives up the writes that a log has, by the hash of a plan that lacks them. */
  private void omitsLog(Observation seen, RecoveryPlan plan) {
    world.report.count("restores without the log");
    Backup planned = plan.backup().orElseThrow();
    approved =
        seen.goal().recovery().approvedPlan().equals(Optional.of(plan.hash()))
            && planned.revision() == world.buckets.contentOf(planned.name()).revision;
    world.forbid(!approved, "restored a backup without its log, and nobody approved that");
  }

  /** A log that was read counts with the entries that its member does not know to be committed. */
  private boolean hasInItsLog(Survivor survivor, DataDir other) {
    return world.readsDisks
        && world
            .member(survivor.name())
            .data()
            .filter(
                own -> own.position(own.log.size()).compareTo(other.position(other.commit)) >= 0)
            .isPresent();
  }

  /**
   * If the clocks differ, each handover between operators may add a second, and only the shorter
   * grace period is sure to have passed.
   */
  private void mustHaveWaited(Survivor survivor, long lostFor) {
    long jumps = world.report.times("event CLOCK");
    Optional<String> down = jumps == 0 ? merelyDown(survivor) : Optional.empty();
    Duration window = down.isEmpty() ? world.policy.gracePeriod() : world.policy.downGracePeriod();
    long jumped = jumps == 0 ? 0 : handovers;
    boolean early = !world.byHand && lostFor < window.toSeconds() - jumped - 1;
    String hope = down.map(pod -> ", while " + pod + " may come back").orElse("");
    world.forbid(
        early, "committed to a rebuild after %d seconds without a quorum%s", lostFor, hope);
  }

  /** Finds a voter that answers nobody, and whose volume is not known to be gone. */
  private Optional<String> merelyDown(Survivor survivor) {
    return world
        .currentData()
        .filter(data -> data.id.equals(survivor.id()) && world.reachableData().contains(data))
        .filter(
            data ->
                !world.readsDisks
                    || 2 * data.members.stream().filter(this::canComeBack).count() > data.voters())
        .flatMap(data -> data.members.stream())
        .filter(member -> !member.learner() && !member.id().equals(survivor.id()))
        .filter(member -> world.running(member.id()).noneMatch(one -> one.serves && !one.hangs))
        .filter(this::canComeBack)
        .map(Member::podName)
        .findFirst();
  }

  private boolean canComeBack(Member member) {
    return !member.learner()
        && !world.removedMembers().contains(member.id())
        && world.dataOf(member).filter(data -> !data.isDamaged()).isPresent()
        && world.member(member.podName()).volume().filter(one -> !seemsGone(one)).isPresent();
  }

  /**
   * No volume may have later writes than a backup that replaces the data. A human may give up those
   * of a volume that no member was last seen with, and those from before an earlier rebuild.
   */
  void startsFrom(Backup backup) {
    world.report.count("starts from a backup");
    BitSet later = (BitSet) world.durability.newest.required.clone();
    later.andNot(world.buckets.contentOf(backup.name()).flushedWrites());
    world.kube.restore.ifPresent(pod -> later.andNot(pod.writes));
    boolean logSeemsWhole = logSeemsWhole(backup);
    Predicate<DataDir> hasLater =
        data ->
            !data.databaseDamaged
                && data.writes.intersects(later)
                && (data.epoch.established || data.seenMade || !logSeemsWhole);
    Stream<Claim> claims =
        approved
            ? Stream.concat(
                volumesOfMembers(),
                world.kube.claimsWithVolume().filter(this::isFoundSinceApproval))
            : world.kube.claimsWithVolume().filter(claim -> !isFoundAndGivenUp(claim));
    boolean left =
        claims.anyMatch(
            claim ->
                (approved && world.readsDisks)
                    ? claim
                        .data(world.record().lastKnown().dataDirectory())
                        .filter(hasLater)
                        .isPresent()
                    : claim.holds(hasLater));
    world.forbid(left, "started %s although a volume has later writes", backup.name());
  }

  /**
   * Nothing shows that a log has lost its last segments, if no record had them yet. An earlier
   * restore that lost its pod may then have more, and its directory is only kept.
   */
  private boolean logSeemsWhole(Backup planned) {
    return world
        .kube
        .restore
        .flatMap(pod -> pod.replayed)
        .filter(log -> log.stoppedBy().isEmpty() && log.revision() >= planned.revision())
        .isPresent();
  }

  /**
   * A human has bound a volume that no member was last seen with, and approved a plan without it.
   */
  boolean isFoundAndGivenUp(Claim claim) {
    return approvedByNow
        && world.kube.wasBoundAgain(claim.volume)
        && !isFoundSinceApproval(claim)
        && volumesOfMembers().noneMatch(claim::equals);
  }

  private boolean isFoundSinceApproval(Claim claim) {
    return world.kube.wasBoundAgain(claim.volume) && !world.leftAtApproval.contains(claim.volume);
  }

  /** The volumes that members were last seen with or that were passed over, if they are left. */
  Stream<Claim> volumesOfMembers() {
    Set<String> uids = new HashSet<>(world.record().volumesToKeep());
    world.record().lastKnown().members().forEach(one -> one.volumeUid().ifPresent(uids::add));
    return world
        .kube
        .claimsWithVolume()
        .filter(left -> world.kube.claimsOf(left.volume).anyMatch(one -> uids.contains(one.uid)));
  }
}
