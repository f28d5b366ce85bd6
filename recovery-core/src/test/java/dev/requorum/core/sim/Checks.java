package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Has each {@link Invariant} of a story. An event that concerns one of them is told to it directly,
 * and one that concerns several to this class. Acts are checked just before they take effect.
 */
final class Checks {
  final NoFork noFork;
  final NoLostWrite noLostWrite;
  final NoLossBeyondReport report;
  final LastCopyStays lastCopy;
  final DeletedUnderLeader underLeader;
  final NoMemberWithoutMemory memory;
  final TwoWitnesses twoWitnesses;
  final FenceFirst fenceFirst;
  final NoForgottenGuard guards;
  final GracePeriodPasses gracePeriod;
  final LatestData latestData;
  final OneCopyIsForced oneCopy;
  final RecordBeforeAct recordFirst;
  final EachAttemptCounts attempts;
  final OwnerDecides owner;
  final SoundMembersStay soundMembers;
  final LearnerCatchesUp learners;
  final RevisionsNeverRepeat revisions;
  final RightHistory history;
  final SessionsEnd sessions;
  final LoginsStayRevoked logins;
  final FullRestoreFirst fullRestore;
  final BackupsAreTrue backups;
  final BackupsStay retention;
  final UpkeepKeepsQuorum upkeep;
  final RightFirstData firstData;
  final ClusterComesBack comesBack;

  private final World world;

  Checks(World world) {
    this.world = world;
    noFork = new NoFork(world);
    noLostWrite = new NoLostWrite(world);
    report = new NoLossBeyondReport(world);
    lastCopy = new LastCopyStays(world);
    underLeader = new DeletedUnderLeader(world);
    memory = new NoMemberWithoutMemory(world);
    twoWitnesses = new TwoWitnesses(world);
    fenceFirst = new FenceFirst(world);
    guards = new NoForgottenGuard(world);
    gracePeriod = new GracePeriodPasses(world);
    latestData = new LatestData(world);
    oneCopy = new OneCopyIsForced(world);
    recordFirst = new RecordBeforeAct(world);
    attempts = new EachAttemptCounts(world);
    owner = new OwnerDecides(world);
    soundMembers = new SoundMembersStay(world);
    learners = new LearnerCatchesUp(world);
    revisions = new RevisionsNeverRepeat(world);
    history = new RightHistory(world);
    sessions = new SessionsEnd(world);
    logins = new LoginsStayRevoked(world);
    fullRestore = new FullRestoreFirst(world);
    backups = new BackupsAreTrue(world);
    retention = new BackupsStay(world);
    upkeep = new UpkeepKeepsQuorum(world);
    firstData = new RightFirstData(world);
    comesBack = new ClusterComesBack(world);
  }

  void lead(List<Etcd> leaders) {
    noFork.lead(leaders);
    leaders.forEach(noLostWrite::leads);
  }

  void looks(OperatorProcess operator, Optional<GroundTruth> ofStaleLook) {
    twoWitnesses.looks(operator, ofStaleLook);
    fenceFirst.looks(operator);
  }

  void decided(Observation seen, RecoveryRecord before, Decision decision) {
    guards.decided(decision);
    owner.decided(seen, before, decision);
    underLeader.decided(seen, decision);
    attempts.decided(seen, before, decision);
    latestData.decided(seen, before, decision);
  }

  /** The record has a rebuild after a lost quorum for the first time. */
  void rebuilds(RecoveryPlan plan) {
    world.report.count("rebuilds committed to");
    gracePeriod.rebuilds(plan);
    owner.rebuilds(plan);
    latestData.rebuilds(plan.survivor());
  }

  /** The record has the report of this incident for the first time. */
  void told(OperatorProcess operator, Incident incident) {
    report.told(incident);
    Optional<Epoch> life =
        incident
            .dataLoss()
            .flatMap(DataLoss::clusterAfter)
            .flatMap(any -> world.lives.of(incident.id()));
    life.ifPresent(epoch -> sessions.rebuilt(incident, epoch));
    if (life.isPresent() && incident.request().isPresent()) {
      history.wentBack(incident, life.get());
      lastCopy.wentBack(operator, incident);
    }
  }

  void resizes(OperatorProcess operator, OrdinalWindow to) {
    oneCopy.resizes(to);
    if (to.replicas() == 0) {
      comesBack.stopsLastMember();
      lastCopy.stops(world.member(to.start()), operator);
    }
    if (cutsOffAVoter(to)) {
      world.report.count("cuts of the StatefulSet");
      String act = "cut the StatefulSet to " + to;
      recordFirst.mustBeRecorded(act, World.CLUSTER.memberName(to.start()), incident -> true);
      twoWitnesses.cutsVoterOff(act, operator, to);
    }
  }

  private boolean cutsOffAVoter(OrdinalWindow to) {
    Stream<DataDir> started = world.currentData().filter(data -> data.base.isPresent());
    return started.max(Comparator.comparingInt(data -> data.commit)).stream()
        .flatMap(data -> data.members.stream())
        .filter(member -> !member.learner())
        .map(member -> World.ordinal(member.podName()))
        .anyMatch(ordinal -> world.kube.window.contains(ordinal) && !to.contains(ordinal));
  }

  void arms(OperatorProcess operator, String survivor, String incident) {
    world.report.count("arms");
    String act = "armed " + survivor;
    recordFirst.mustBeRecorded(
        act, survivor, one -> one.id().equals(incident) && one.noReturnAt().isPresent());
    oneCopy.mustBeTheOnlySurvivor(incident, survivor);
    twoWitnesses.mustBeLost(act, operator);
    fenceFirst.mustBeFenced(act, operator, Set.of());
  }

  void restores(OperatorProcess operator, String survivor) {
    world.report.count("restores");
    String act = "restored " + survivor;
    recordFirst.mustBeRecorded(act, survivor, incident -> incident.newDirectory().isPresent());
    world
        .rebuilding()
        .ifPresent(incident -> oneCopy.mustBeTheOnlySurvivor(incident.id(), survivor));
    twoWitnesses.mustBeLost(act, operator);
    fenceFirst.mustBeFenced(act, operator, Set.of());
  }

  void restarts(OperatorProcess operator, Pod pod) {
    if (world.kube.template.forceFlag() && !pod.template.forceFlag()) {
      String act = "restarted " + pod.name + " with the flag";
      twoWitnesses.mustBeLost(act, operator);
      fenceFirst.mustBeFenced(act, operator, Set.of(pod.name));
    }
  }

  void startsEmpty(DataDir fresh, String pod) {
    memory.startsEmpty(fresh, pod);
    noFork.startsEmpty(fresh, pod);
  }

  void setsAside(String member, Claim claim) {
    soundMembers.setsAside(member, claim);
    recordFirst.setsAside(member);
  }

  void discards(String member, Claim claim, OperatorProcess operator) {
    lastCopy.discards(member, claim);
    underLeader.discards(member, claim, operator);
  }
}
