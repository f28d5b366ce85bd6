package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.PlannedData;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.fence.UnseenScaling;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.ApprovalRequest;
import dev.requorum.core.internal.plan.Clearance;
import dev.requorum.core.internal.plan.Doubt;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** One observation during a rebuild, the preconditions that steps share, and their decisions. */
final class RebuildContext {

  final Situation now;
  final SurvivorHealth health;
  final Rehearsals rehearsals;
  final WorkloadView workload;
  final StatefulSetView statefulSet;
  final Assessment assessment;
  final LastKnown known;
  final Incident incident;
  final RecoveryPlan plan;
  final Recipient survivor;
  final PlannedData data;

  RebuildContext(Situation now, SurvivorHealth health, Rehearsals rehearsals) {
    this.now = now;
    this.health = health;
    this.rehearsals = rehearsals;
    this.workload = now.workload();
    this.statefulSet = now.statefulSet();
    this.assessment = now.assessment();
    this.known = now.known();
    this.incident = now.incident();
    this.plan = incident.plan().orElseThrow();
    this.survivor = Recipient.of(plan);
    this.data = new PlannedData(plan);
  }

  Source source() {
    return switch (Origin.of(plan)) {
      case OWN_DISK -> new FromDisk(this);
      case LAST_BACKUP -> new FromBackup(this);
      case REQUEST -> new FromRequest(this);
    };
  }

  /** The survivor's pod, unless it is being deleted. */
  Optional<PodView> pod() {
    return workload.pod(survivor.name()).filter(pod -> !pod.terminating());
  }

  /** The survivor's claim. */
  Optional<VolumeView> volume() {
    return workload.volume(survivor.name());
  }

  /** The size of the survivor's volume in bytes; empty if it is unknown. */
  OptionalLong capacity() {
    return volume().map(VolumeView::capacity).orElseGet(OptionalLong::empty);
  }

  /** What the etcd in the survivor's pod answers. It may be another member. */
  Optional<MemberStatus> status() {
    return now.seen().etcd().status(survivor.name());
  }

  /** Returns the restore pod; empty if it is missing or unknown. */
  Optional<RestoreView> restorePod() {
    return now.seen().restore().value().flatMap(found -> found);
  }

  /**
   * The directory in which the survivor is started again; empty for the volume's top directory, and
   * before the first try to make one.
   */
  Optional<String> newDirectory() {
    return incident.forcedInPlace() ? known.dataDirectory() : incident.newDirectory();
  }

  /** Whether the survivor's data is certainly gone with its volume. */
  boolean volumeIsLost() {
    return source().volumeIsLost();
  }

  /** Whether the volume that the survivor was last seen with is certainly gone. */
  boolean knownVolumeIsLost() {
    return MemberVolume.isLost(survivor.name(), known.member(survivor.id()), workload);
  }

  /**
   * Only the first try relies on a plan that says that the survivor has every acknowledged write.
   */
  boolean mayLoseWrites(RestoreTry tried) {
    return !plan.complete() || tried.number() > 1;
  }

  boolean isApproved() {
    return new Clearance(plan, now).isApproved();
  }

  String howToApprove() {
    return new Clearance(plan, now).howToApprove();
  }

  boolean pointsToNewDirectory() {
    return workload.told().filter(told -> told.directory().equals(newDirectory())).isPresent();
  }

  boolean runsSurvivorAlone() {
    return statefulSet.window().equals(OrdinalWindow.only(survivor.ordinal()));
  }

  /**
   * Whether the survivor may have started in its new directory and served. This is recorded before
   * the first action that leads there, so nothing was changed earlier.
   */
  boolean isPastNoReturn() {
    return incident.noReturnAt().isPresent();
  }

  /**
   * Whether the survivor was started in its new directory. Either it runs alone, with the flag if
   * needed, or the StatefulSet was scaled since and it serves as a cluster of one. That cannot be
   * the old cluster: a cluster of one is rebuilt only after it lost its data, or while it elects no
   * leader.
   */
  boolean isStarted() {
    boolean serves =
        assessment.verdict() == Verdict.QUORATE
            ? assessment.voters().size() == 1
            : leadsRestoredCluster();
    boolean lacksFlag = toBeForced() && !statefulSet.armed();
    return isPastNoReturn() && ((runsSurvivorAlone() && !lacksFlag) || serves);
  }

  /** The assessment is of the former cluster, and takes that member for a stranger. */
  private boolean leadsRestoredCluster() {
    return plan.strategy() == Strategy.RESTORE
        && pointsToNewDirectory()
        && status()
            .filter(
                own -> own.leadsItself() && !known.clusterId().equals(Optional.of(own.clusterId())))
            .isPresent();
  }

  /** Whether {@link LostDirectory} has abandoned the rebuild. */
  boolean hasLostItsDirectory() {
    return incident.hasLostDirectory();
  }

  /** Whether the former cluster has a quorum. Once the survivor was started, it may be its own. */
  boolean hasFormerQuorum() {
    return !isStarted() && assessment.verdict() == Verdict.QUORATE;
  }

  /** Whether the survivor still needs {@code --force-new-cluster} to become its own cluster. */
  boolean toBeForced() {
    return plan.strategy() == Strategy.FORCE_NEW_CLUSTER && incident.dataLoss().isEmpty();
  }

  // Preconditions: each returns empty if it holds, otherwise a decision.

  /**
   * Requires a certain loss and that no other voter may be alive, unless the survivor was already
   * started. A live voter and the survivor could be a majority if a member was removed unseen.
   *
   * @param act what is not done otherwise, such as {@code stopping}
   */
  Optional<Decision> mustBeLost(String act) {
    if (isStarted()) {
      return Optional.empty();
    }
    if (assessment.verdict() != Verdict.LOST) {
      String message = "Not %s %s: %s".formatted(act, survivor.name(), assessment.why());
      return block(Reason.QUORUM_UNDETERMINED, message);
    }
    boolean anotherRuns = assessment.voters().stream().filter(Voter::runs).anyMatch(this::isOther);
    return Plan.unreachable(now, voter -> isOther(voter) || anotherRuns).map(now::within);
  }

  Optional<Decision> mustHaveNoOtherAlive() {
    return Plan.unreachable(now, this::isOther).map(now::within);
  }

  private boolean isOther(Voter voter) {
    return !voter.id().equals(survivor.id());
  }

  /** Requires that the survivor can start again with its data when its pod stops. */
  Optional<Decision> mustStartAgain() {
    return Plan.whyNotStopped(survivor.name(), now).map(now::within);
  }

  /** Requires an approval for each doubt that came up after the rebuild began. */
  Optional<Decision> mustBeAccepted(List<Doubt> doubts) {
    return ApprovalRequest.of("incident " + incident.id(), doubts, now.seen().goal())
        .flatMap(this::ask);
  }

  private Optional<Decision> ask(ApprovalRequest request) {
    Situation asking =
        now.noting(draft -> draft.planning(Optional.of(plan.withHash(request.hash()))));
    return request.question().map(asking::within);
  }

  Optional<Decision> mustBeKnown(String what, Fact<?> fact) {
    return Plan.unreadable(what, fact).map(now::within);
  }

  /** Deletes the restore pod, if any, and waits until it is gone. */
  Optional<Decision> mustHaveNoRestorePod(String why) {
    if (restorePod().isEmpty()) {
      return Optional.empty();
    }
    RestoreView pod = restorePod().orElseThrow();
    return pod.terminating()
        ? awaitPod(Reason.RESTORING, "Waiting for pod %s to be deleted".formatted(pod.pod()))
        : discard(pod, Reason.RESTORING, why);
  }

  // Copies, with a change to the record that is stored before anything else is done.

  RebuildContext noting(UnaryOperator<IncidentDraft> change) {
    return new RebuildContext(now.noting(change), health, rehearsals);
  }

  RebuildContext at(Step step) {
    return noting(draft -> draft.entering(step, now.seen().at()));
  }

  RebuildContext knowingSurvivor(UnaryOperator<KnownMember> change) {
    List<KnownMember> members =
        known.members().stream()
            .map(member -> member.id().equals(survivor.id()) ? change.apply(member) : member)
            .toList();
    return new RebuildContext(now.knowing(known.withMembers(members)), health, rehearsals);
  }

  // Decisions, always present.

  Optional<Decision> act(Action action, Reason reason, String message) {
    return Optional.of(now.within(NextStep.act(action, reason, message)));
  }

  Optional<Decision> discard(RestoreView pod, Reason reason, String why) {
    String message = "Deleting pod %s: %s".formatted(pod.pod(), why);
    return act(new Action.DiscardRestore(pod.uid()), reason, message);
  }

  Optional<Decision> stopAll(String message) {
    OrdinalWindow none = new OrdinalWindow(survivor.ordinal(), 0);
    return resize(none, Reason.STOPPING, message);
  }

  Optional<Decision> cutToSurvivor(Reason reason) {
    String message = "Cutting the StatefulSet to %s alone".formatted(survivor.name());
    return resize(OrdinalWindow.only(survivor.ordinal()), reason, message);
  }

  private Optional<Decision> resize(OrdinalWindow window, Reason reason, String message) {
    LossEvidence evidence = new UnseenScaling(statefulSet, incident.evidence()).expecting(window);
    return noting(draft -> draft.withEvidence(evidence))
        .act(new Action.Resize(statefulSet, window), reason, message);
  }

  /** Restarts the survivor, or waits for its new pod. */
  Optional<Decision> restart(Reason reason, String how) {
    return pod()
        .flatMap(pod -> restart(pod, reason, how))
        .or(() -> awaitPod(reason, restarting(survivor.name(), how)));
  }

  Optional<Decision> restart(PodView pod, Reason reason, String how) {
    return act(new Action.RestartPod(pod.name(), pod.uid()), reason, restarting(pod.name(), how));
  }

  private static String restarting(String pod, String how) {
    return "Restarting %s %s".formatted(pod, how);
  }

  Optional<Decision> hold(Reason reason, String message) {
    return Optional.of(now.within(NextStep.hold(reason, message)));
  }

  Optional<Decision> holdBriefly(Reason reason, String message) {
    return briefly(NextStep.hold(reason, message));
  }

  /** Waits for a pod to start, to end or to go. */
  Optional<Decision> awaitPod(Reason reason, String message) {
    return briefly(NextStep.hold(reason, message).awaitingPodIf(true));
  }

  private Optional<Decision> briefly(NextStep wait) {
    return Optional.of(now.within(wait, now.policy().incidentInterval().dividedBy(4)));
  }

  Optional<Decision> block(Reason reason, String message) {
    return Optional.of(now.within(NextStep.block(reason, message)));
  }
}
