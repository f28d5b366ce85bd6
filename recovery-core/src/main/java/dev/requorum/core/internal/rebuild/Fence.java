package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.FenceTimer;
import dev.requorum.core.internal.fence.Obstacle;
import dev.requorum.core.internal.fence.UnseenMajority;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ensures that no member but the survivor can run, and then that no member can, until the survivor
 * is started in its new directory.
 *
 * <p>{@link FenceRule} says who must have ended. This class stops the members, and waits.
 */
record Fence(RebuildContext context) {

  /**
   * Scales the StatefulSet down to the survivor, and waits until no other member can run. If none
   * can vote again in its pod, or the restore was requested, all are stopped at once instead
   * ({@link #stopSurvivor}). Once the survivor was started again, the wait would prevent nothing.
   */
  Optional<Decision> cutOthersOff() {
    String survivor = context.survivor.name();
    if (runsNobody() || context.source().stopsAllAtOnce()) {
      return Optional.empty();
    }
    RebuildContext fencing = context.at(Step.FENCE);
    if (!context.runsSurvivorAlone()) {
      return first(
          () -> fencing.mustBeLost("cutting the StatefulSet to"),
          new PendingElection(fencing)::mustHaveHadTime,
          () -> fencing.cutToSurvivor(Reason.FENCING));
    }
    if (context.isStarted()) {
      return Optional.empty();
    }
    return podOrNode(context.now.processes().except(survivor).holdingUp(FenceRule.NEW_DIRECTORY))
        .map(who -> "Waiting until only %s can run: %s".formatted(survivor, who))
        .flatMap(message -> fencing.hold(Reason.FENCING, message));
  }

  /**
   * Stops the survivor, gracefully, and waits until no member can run. Preconditions:
   *
   * <ul>
   *   <li>the StatefulSet, pods, volumes and nodes can be read, and no {@code --force-new-cluster}
   *       is left in the template ({@link Rebuild});
   *   <li>the survivor's volume is there, and no node of another member has fallen silent ({@link
   *       AbandonedSurvivor});
   *   <li>no other member's pod is on a node ({@link #cutOthersOff});
   *   <li>the quorum is certainly lost, and no other voter may be alive ({@link
   *       RebuildContext#mustBeLost});
   *   <li>its pod can start again with its data: its claim is not marked for deletion, and a
   *       schedulable node can mount its volume ({@link RebuildContext#mustStartAgain});
   *   <li>Kubernetes does not refuse what comes next ({@link Plan#refused});
   *   <li>the planned member answers there, or is down.
   * </ul>
   *
   * <p>If a backup takes the place of its data, its pod and its claim do not matter. A requested
   * restore needs no loss, and has the preconditions of {@link RequestedRestore}.
   */
  Optional<Decision> stopSurvivor() {
    if (context.isStarted()) {
      return Optional.empty();
    }
    RebuildContext stopping = context.at(Step.STOP);
    if (runsNobody()) {
      return new Fence(stopping).mustHaveStopped();
    }
    return stopping.source().stop();
  }

  Optional<Decision> mustHaveStopped() {
    List<Obstacle> left = context.now.processes().holdingUp(FenceRule.NEW_DIRECTORY);
    return podOrNode(left)
        .flatMap(who -> context.hold(Reason.STOPPING, "Waiting until no member can run: " + who))
        .or(() -> left.stream().findFirst().flatMap(one -> awaitDelay(Reason.STOPPING, one)));
  }

  /** Follows a restore pod that has succeeded, and {@link #mustHaveStopped}. */
  Optional<Decision> mustHaveEnded() {
    List<String> unheard =
        context.now.processes().holdingUp(FenceRule.NO_RETURN).stream()
            .map(one -> one.process().inWords())
            .distinct()
            .toList();
    return unheard.isEmpty()
        ? Optional.empty()
        : context.holdBriefly(
            Reason.RESTORING,
            "Waiting for a heartbeat from the nodes of %s, since a member runs on if its pod was deleted by force"
                .formatted(Messages.names(unheard)));
  }

  /** Begins the delay if this look shows an {@link UnseenMajority}. After the cut, none does. */
  RebuildContext noted() {
    return !context.isPastNoReturn() && context.now.unseenMajority().lostPodsBetweenLooks()
        ? beginningDelay()
        : context;
  }

  RebuildContext beginningDelay() {
    return context.noting(draft -> draft.withEvidence(timer().begun()));
  }

  /** Counts this look towards the delay. Empty once the delay is over. */
  Optional<Decision> awaitDelay(Reason reason, Obstacle one) {
    FenceTimer timer = timer();
    if (timer.isOver()) {
      return Optional.empty();
    }
    return context
        .noting(draft -> draft.withEvidence(timer.advanced()))
        .hold(
            reason,
            "Waiting for %d of %d s, since %s"
                .formatted(
                    timer.counted().toSeconds(),
                    context.now.policy().silentNodeDelay().toSeconds(),
                    Obstacle.unnoticed(one.process())));
  }

  private FenceTimer timer() {
    return new FenceTimer(context.now.seen(), context.incident, context.now.policy());
  }

  /** A new claim is an empty disk, on which the seal lets no member start. */
  boolean hasNobodyToCutOff() {
    return !context.isPastNoReturn()
        && context.workload.pods().value().orElseThrow().stream()
            .filter(
                pod ->
                    !pod.name().equals(context.survivor.name())
                        && !context.workload.isOrphaned(pod))
            .allMatch(pod -> pod.node().isEmpty() || hasNewClaim(pod));
  }

  private boolean hasNewClaim(PodView pod) {
    return context.known.members().stream()
        .filter(member -> member.name().equals(pod.name()))
        .anyMatch(member -> MemberVolume.newClaim(member, context.workload).isPresent());
  }

  Optional<Decision> mustNotBeRefused() {
    return Plan.refused(context.now).map(context.now::within);
  }

  Optional<Decision> stopLastMember() {
    return stop("Stopping %s, so that its database is whole".formatted(context.survivor.name()));
  }

  Optional<Decision> stop(String message) {
    return context.noting(IncidentDraft::outdatingDirectory).stopAll(message);
  }

  boolean runsNobody() {
    return context.statefulSet.window().replicas() == 0;
  }

  /** Describes another member that answers in the survivor's place. */
  Optional<String> impostor() {
    return context.assessment.voter(context.survivor.id()).filter(Voter::isUp).isPresent()
        ? Optional.empty()
        : context.status().map(Words::impostor);
  }

  /** Describes the first of these that Kubernetes shows, or what cannot be read. */
  private Optional<String> podOrNode(List<Obstacle> all) {
    return first(
        () -> Words.unreadable("nodes", context.workload.nodes()),
        () ->
            all.stream()
                .filter(one -> one.process().hasPod())
                .flatMap(one -> context.workload.pod(one.process().name()).stream())
                .min(Comparator.comparing(PodView::name))
                .map(Fence::isStillThere),
        () ->
            all.stream()
                .filter(one -> one.silentNode().isPresent())
                .findFirst()
                .map(Obstacle::inWords));
  }

  private static String isStillThere(PodView pod) {
    return "pod " + pod.name() + " is still there" + pod.node().map(" on node "::concat).orElse("");
  }
}
