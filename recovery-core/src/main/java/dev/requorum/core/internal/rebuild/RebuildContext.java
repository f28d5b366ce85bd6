package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Decisions;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.internal.quorum.MemberVolume;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** One observation during a rebuild, the preconditions that steps share, and their decisions. */
record RebuildContext(
    Observation seen,
    Assessment assessment,
    RecoveryRecord record,
    StatefulSetView statefulSet,
    RecoveryPolicy policy,
    SurvivorHealth health) {

  Incident incident() {
    return record.incident().orElseThrow();
  }

  RecoveryPlan plan() {
    return incident().plan().orElseThrow();
  }

  Survivor survivor() {
    return plan().survivor();
  }

  /** The survivor's pod, unless it is being deleted. */
  Optional<PodView> pod() {
    return seen.workload().pod(survivor().name()).filter(pod -> !pod.terminating());
  }

  /** The survivor's claim. */
  Optional<VolumeView> volume() {
    return seen.workload().volume(survivor().name());
  }

  /** Whether the survivor's data is still in a backup, not on its volume. */
  boolean startsFromBackup() {
    return plan().backup().isPresent() && !isPastNoReturn();
  }

  /** Whether the survivor's data is certainly gone with its volume. */
  boolean volumeIsLost() {
    return !startsFromBackup()
        && MemberVolume.isLost(
            survivor().name(), record.lastKnown().member(survivor().id()), seen.workload());
  }

  boolean runsSurvivorAlone() {
    return statefulSet.window().equals(survivorAlone());
  }

  private OrdinalWindow survivorAlone() {
    return OrdinalWindow.only(survivor().ordinal());
  }

  boolean runsNobody() {
    return statefulSet.window().replicas() == 0;
  }

  /**
   * Whether the survivor may have started in its new directory and served. This is recorded before
   * the first action that leads there, so nothing was changed earlier.
   */
  boolean isPastNoReturn() {
    return incident().noReturnAt().isPresent();
  }

  /**
   * Whether the survivor was started in its new directory. Either it runs alone, with the flag if
   * needed, or the StatefulSet was scaled since and it serves as a cluster of one. That cannot be
   * the old cluster: a cluster of one is rebuilt only after it lost its data.
   */
  boolean isStarted() {
    boolean serves = assessment.verdict() == Verdict.QUORATE && assessment.voters().size() == 1;
    boolean lacksFlag = toBeForced() && !statefulSet.armed();
    return isPastNoReturn() && ((runsSurvivorAlone() && !lacksFlag) || serves);
  }

  /** Whether the survivor still needs {@code --force-new-cluster} to become its own cluster. */
  boolean toBeForced() {
    return plan().strategy() == Strategy.FORCE_NEW_CLUSTER && incident().dataLoss().isEmpty();
  }

  /**
   * Returns the initial cluster for the new directory: a new cluster of only the survivor while it
   * is to be forced and has its data, otherwise the seal.
   */
  InitialCluster initialCluster() {
    InitialCluster content =
        toBeForced() && !volumeIsLost()
            ? new InitialCluster(
                InitialCluster.State.NEW,
                Map.of(survivor().name(), seen.goal().peerUrl(survivor().ordinal())))
            : InitialCluster.sealed();
    return content.in(newDirectory());
  }

  /**
   * The directory in which the survivor is started again; empty for the volume's top directory, and
   * before the first try to make one.
   */
  Optional<String> newDirectory() {
    return incident().forcedInPlace()
        ? record.lastKnown().dataDirectory()
        : incident().newDirectory();
  }

  /** Returns the restore pod; empty if it is missing or unknown. */
  Optional<RestoreView> restorePod() {
    return seen.restore().value().flatMap(found -> found);
  }

  // Preconditions: each returns empty if it holds, otherwise a decision.

  /**
   * Requires a certain loss and that no other voter may be alive, unless the survivor was already
   * started. A live voter and the survivor could be a majority if the survivor missed a member's
   * removal.
   *
   * @param act what is not done otherwise, such as {@code stopping}
   */
  Optional<Decision> mustBeLost(String act) {
    if (isStarted()) {
      return Optional.empty();
    }
    if (assessment.verdict() != Verdict.LOST) {
      return block(
          Reason.QUORUM_UNDETERMINED,
          "Not %s %s: %s".formatted(act, survivor().name(), assessment.why()));
    }
    List<Voter> others =
        assessment.missing(Missing.UNREACHABLE).stream()
            .filter(voter -> !voter.id().equals(survivor().id()))
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : block(
            Reason.MEMBER_UNREACHABLE,
            Plan.mayBeAlive(others, seen.workload(), record.lastKnown()));
  }

  /** Requires that the survivor can start again with its data when its pod stops. */
  Optional<Decision> mustStartAgain() {
    return Plan.whyNotStopped(survivor().name(), seen.workload()).map(this::decide);
  }

  /** Ensures that no pending action of this rebuild can change the StatefulSet. */
  Optional<Decision> mustBeCalledOff(Reason reason) {
    String id = incident().id();
    return statefulSet.calledOff().equals(Optional.of(id))
        ? Optional.empty()
        : act(new Action.CallOff(statefulSet, id), reason, "Calling the rebuild off");
  }

  /** Points members back from the new directory to the former one. */
  Optional<Decision> mustBePointedBack(Reason reason) {
    Optional<InitialCluster> told = seen.workload().told();
    boolean pointed =
        incident().newDirectory().isPresent()
            && told.flatMap(InitialCluster::directory).equals(newDirectory());
    return pointed
        ? act(
            new Action.WriteInitialCluster(
                told, InitialCluster.sealed().in(record.lastKnown().dataDirectory())),
            reason,
            "Pointing members to their former directory again")
        : Optional.empty();
  }

  /** Deletes the restore pod, if any, and waits until it is gone. */
  Optional<Decision> mustHaveNoRestorePod(String why) {
    return restorePod()
        .flatMap(
            pod ->
                pod.terminating()
                    ? holdBriefly(
                        Reason.RESTORING, "Waiting for pod %s to be deleted".formatted(pod.pod()))
                    : act(
                        new Action.DiscardRestore(pod.uid()),
                        Reason.RESTORING,
                        Words.deletingPod(pod.pod(), why)));
  }

  // Decisions, always present.

  /** Returns a copy with a change to the incident that is stored before anything else is done. */
  RebuildContext noting(UnaryOperator<IncidentDraft> change) {
    Incident next = change.apply(IncidentDraft.of(incident())).build();
    return with(record.withIncident(Optional.of(next)));
  }

  /** Returns a copy that records the survivor's current volume, if it starts from a backup. */
  RebuildContext onVolumeOfNow() {
    return startsFromBackup()
        ? knowingSurvivor(member -> member.onVolume(volume().map(VolumeView::uid)))
        : this;
  }

  /** Returns a copy with a change to what was last known of the survivor. */
  RebuildContext knowingSurvivor(UnaryOperator<KnownMember> change) {
    List<KnownMember> members =
        record.lastKnown().members().stream()
            .map(member -> member.id().equals(survivor().id()) ? change.apply(member) : member)
            .toList();
    return with(record.withLastKnown(record.lastKnown().withMembers(members)));
  }

  private RebuildContext with(RecoveryRecord next) {
    return new RebuildContext(seen, assessment, next, statefulSet, policy, health);
  }

  /** Returns a copy that reports this step. */
  RebuildContext at(Step step) {
    return noting(draft -> draft.entering(step, seen.at()));
  }

  Optional<Decision> act(Action action, Reason reason, String message) {
    return Optional.of(decide(NextStep.act(action, reason, message)));
  }

  Optional<Decision> resize(OrdinalWindow window, Reason reason, String message) {
    return act(new Action.Resize(statefulSet, window), reason, message);
  }

  Optional<Decision> cutToSurvivor(Reason reason) {
    return resize(
        survivorAlone(),
        reason,
        "Cutting the StatefulSet to %s alone".formatted(survivor().name()));
  }

  /** Restarts the survivor, or waits for its new pod. */
  Optional<Decision> restart(Reason reason, String how) {
    String message = "Restarting %s %s".formatted(survivor().name(), how);
    return pod()
        .map(pod -> act(new Action.RestartPod(pod.name(), pod.uid()), reason, message))
        .orElseGet(() -> holdBriefly(reason, message));
  }

  Optional<Decision> hold(Reason reason, String message) {
    return Optional.of(decide(NextStep.hold(reason, message)));
  }

  /** Reports a problem that waiting alone will not fix. */
  Optional<Decision> block(Reason reason, String message) {
    return Optional.of(decide(NextStep.block(reason, message)));
  }

  /** Waits for a shorter interval. */
  Optional<Decision> holdBriefly(Reason reason, String message) {
    Duration brief = policy.incidentInterval().dividedBy(4);
    return Optional.of(decisions().within(incident(), NextStep.hold(reason, message), brief));
  }

  Decision decide(NextStep step) {
    return decisions().within(incident(), step);
  }

  Decisions decisions() {
    return new Decisions(seen.at(), record, policy);
  }
}
