package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.RemovedMembers;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.UnseenMajority;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Step;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ensures that no member but the survivor can run, and then that no member can, until the survivor
 * is started in its new directory.
 *
 * <p>A member can run while its pod is in the API, or while the node where it last ran is silent:
 * its pod may have been deleted by force there. It cannot if the node is gone or out of service.
 *
 * <p>Not guaranteed: that a process whose pod was deleted by force on a reporting node has ended
 * already; its kubelet ends it.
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
    return whoCanRun(Optional.of(survivor))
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
    return whoCanRun(Optional.empty())
        .flatMap(who -> context.hold(Reason.STOPPING, "Waiting until no member can run: " + who))
        .or(this::mustOutwaitReplacedPods);
  }

  /**
   * Notes that the fence has to wait for {@link UnseenMajority}. After the cut, no look shows them.
   */
  RebuildContext noted() {
    return !context.isPastNoReturn() && context.now.unseenMajority().lostPodsBetweenLooks()
        ? new UnnoticedSilence(context).begin()
        : context;
  }

  private Optional<Decision> mustOutwaitReplacedPods() {
    UnnoticedSilence silence = new UnnoticedSilence(context);
    return !context.isPastNoReturn() && silence.hasBegun()
        ? silence.await(Reason.STOPPING, "a pod that was deleted after the plan")
        : Optional.empty();
  }

  /** A new claim is an empty disk, on which the seal lets no member start. */
  boolean hasNobodyToCutOff() {
    return !context.isPastNoReturn()
        && pods(Optional.of(context.survivor.name()))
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

  /** Describes another member that can run, or what cannot be read. */
  private Optional<String> whoCanRun(Optional<String> except) {
    return Words.unreadable("nodes", context.workload.nodes())
        .or(() -> pods(except).findFirst().map(Fence::isStillThere))
        .or(() -> silentNode(except));
  }

  private static String isStillThere(PodView pod) {
    return "pod " + pod.name() + " is still there" + pod.node().map(" on node "::concat).orElse("");
  }

  private Stream<PodView> pods(Optional<String> except) {
    return context.workload.pods().value().orElseThrow().stream()
        .filter(pod -> !except.equals(Optional.of(pod.name())))
        .filter(pod -> !context.workload.isOrphaned(pod));
  }

  /** Describes the silent node of another member. */
  Optional<String> silentNode(Optional<String> except) {
    for (KnownMember member : context.known.members()) {
      Optional<NodeView> node =
          member.node().flatMap(context.workload::node).filter(NodeView::isSilent);
      if (node.isPresent() && !except.equals(Optional.of(member.name()))) {
        return Optional.of(doesNotReport(node.get().name(), member.name()));
      }
    }
    return new RemovedMembers(context.now.seen(), context.known)
        .onSilentNode()
        .findFirst()
        .map(one -> doesNotReport(one.node(), "a former " + one.name()));
  }

  private static String doesNotReport(String node, String member) {
    return "node %s, where %s last ran, does not report".formatted(node, member);
  }
}
