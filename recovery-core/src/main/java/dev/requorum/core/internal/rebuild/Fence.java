package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Missing;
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
final class Fence {

  private final RebuildContext context;
  private final String survivor;

  Fence(RebuildContext context) {
    this.context = context;
    this.survivor = context.survivor().name();
  }

  /**
   * Scales the StatefulSet down to the survivor, and waits until no other member can run. If none
   * has a pod on a node, all are stopped at once instead ({@link #stopSurvivor}). Once the survivor
   * was started again, the wait would prevent nothing.
   */
  Optional<Decision> cutOthersOff() {
    if (context.runsNobody() || (!context.isPastNoReturn() && noOtherHasNode())) {
      return Optional.empty();
    }
    RebuildContext fencing = context.at(Step.FENCE);
    if (!context.runsSurvivorAlone()) {
      return first(
          () -> fencing.mustBeLost("cutting the StatefulSet to"),
          () -> fencing.cutToSurvivor(Reason.FENCING));
    }
    if (context.isStarted()) {
      return Optional.empty();
    }
    return whoCanRun(Optional.of(survivor))
        .flatMap(
            who ->
                fencing.hold(
                    Reason.FENCING, "Waiting until only %s can run: %s".formatted(survivor, who)));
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
   * <p>If a backup takes the place of its data, its pod and its claim do not matter.
   */
  Optional<Decision> stopSurvivor() {
    if (context.isStarted()) {
      return Optional.empty();
    }
    RebuildContext stopping = context.at(Step.STOP);
    if (context.runsNobody()) {
      return whoCanRun(Optional.empty())
          .flatMap(
              who -> stopping.hold(Reason.STOPPING, "Waiting until no member can run: " + who));
    }
    return first(
        () -> stopping.mustBeLost("stopping"),
        () -> context.startsFromBackup() ? Optional.empty() : stopping.mustStartAgain(),
        () -> Plan.refused(context.seen()).map(stopping::decide),
        () -> context.startsFromBackup() ? Optional.empty() : mustBeAsPlanned(stopping),
        () ->
            stopping
                .noting(IncidentDraft::outdatingDirectory)
                .resize(
                    new OrdinalWindow(context.survivor().ordinal(), 0),
                    Reason.STOPPING,
                    "Stopping %s, so that its database is whole".formatted(survivor)));
  }

  private Optional<Decision> mustBeAsPlanned(RebuildContext stopping) {
    Optional<Voter> voter = context.assessment().voter(context.survivor().id());
    if (voter.filter(one -> one.isUp() || one.isMissing(Missing.DOWN)).isPresent()) {
      return Optional.empty();
    }
    Optional<String> impostor = impostor(context);
    String why =
        impostor
            .or(() -> voter.map(Voter::detail))
            .orElse("no member that answers lists it as a voter");
    NextStep wait =
        NextStep.hold(Reason.SURVIVOR_NOT_HEALTHY, "Not stopping %s: %s".formatted(survivor, why));
    return Optional.of(stopping.decide(wait.blockedIf(impostor.isPresent())));
  }

  /** Describes another member that answers in the survivor's place. */
  static Optional<String> impostor(RebuildContext context) {
    boolean itself =
        context.assessment().voter(context.survivor().id()).filter(Voter::isUp).isPresent();
    return itself
        ? Optional.empty()
        : context.seen().etcd().status(context.survivor().name()).map(Words::impostor);
  }

  /** Describes another member that can run, or what cannot be read. */
  private Optional<String> whoCanRun(Optional<String> except) {
    return first(
        () -> context.seen().workload().nodes().why().map(why -> Words.unreadable("nodes", why)),
        () -> podLeft(except),
        () -> silentNodeOfOthers(context, except));
  }

  private boolean noOtherHasNode() {
    return pods(Optional.of(survivor)).allMatch(pod -> pod.node().isEmpty());
  }

  private Optional<String> podLeft(Optional<String> except) {
    return pods(except)
        .findFirst()
        .map(
            pod ->
                "pod %s is still there%s"
                    .formatted(pod.name(), pod.node().map(" on node "::concat).orElse("")));
  }

  private Stream<PodView> pods(Optional<String> except) {
    WorkloadView workload = context.seen().workload();
    return workload.pods().value().orElseThrow().stream()
        .filter(pod -> !except.equals(Optional.of(pod.name())))
        .filter(pod -> !workload.isOrphaned(pod));
  }

  /** Describes the silent node of another member. */
  static Optional<String> silentNodeOfOthers(RebuildContext context, Optional<String> except) {
    return context.record().lastKnown().members().stream()
        .filter(member -> !except.equals(Optional.of(member.name())))
        .flatMap(
            member ->
                member.node().flatMap(context.seen().workload()::node).stream()
                    .filter(NodeView::isSilent)
                    .map(
                        node ->
                            "node %s, where %s last ran, does not report"
                                .formatted(node.name(), member.name())))
        .findFirst();
  }
}
