package dev.requorum.core.internal.growth;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.RemovedMembers;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.record.AdmittedPod;
import dev.requorum.ports.record.RemovedMember;
import java.util.List;
import java.util.Optional;

/**
 * The removed members and deleted pods whose names belong to other members by now. A learner asks
 * the members by their names, and DNS may still lead it to a former owner of one. And a former pod
 * that has a ticket joins as the present owner of its name.
 */
record FormerNamesakes(GrowthContext context) {

  /** Empty if none of them may run, so that this learner can be added. */
  Optional<NextStep> holdUp(String learner) {
    List<RemovedMember> namesakes =
        context.known.removed().stream().filter(one -> isMember(one.name())).toList();
    if (namesakes.isEmpty()) {
      return Optional.empty();
    }
    if (!context.workload.nodes().isKnown()) {
      return awaitNodes();
    }
    RemovedMembers removed = new RemovedMembers(context.seen, context.known.withRemoved(namesakes));
    return removed
        .onSilentNode()
        .findFirst()
        .map(former -> block(learner, former))
        .or(
            () ->
                removed
                    .perhapsCutOff(context.policy.silentNodeDelay())
                    .findFirst()
                    .map(former -> awaitNotice(learner, former)));
  }

  /** An operator that may never see them still has to replace members. */
  private Optional<NextStep> awaitNodes() {
    return context.workload.nodesMayBeReadLater()
        ? Optional.of(GrowthContext.unreadable("The nodes"))
        : Optional.empty();
  }

  /** Empty if no pod can still join under a member's name, so that this learner can vote. */
  Optional<NextStep> holdUpPromotion(String learner) {
    return context.known.admitted().stream()
        .filter(pod -> isMember(pod.name()))
        .findFirst()
        .map(pod -> awaitEnd(learner, pod));
  }

  private NextStep awaitEnd(String learner, AdmittedPod former) {
    if (!context.workload.nodes().isKnown()) {
      return GrowthContext.unreadable("The nodes");
    }
    String message =
        "Not promoting %s, since a former pod %s could still join: "
            .formatted(learner, former.name());
    return context.workload.node(former.node()).filter(NodeView::isSilent).isPresent()
        ? NextStep.block(
            Reason.MEMBER_UNREACHABLE, message + Words.silentNodes(List.of(former.node())))
        : NextStep.hold(
            Reason.PROMOTING, message + "waiting for a heartbeat from node " + former.node());
  }

  private boolean isMember(String name) {
    return context.ours.stream().anyMatch(one -> one.podName().equals(name));
  }

  private static NextStep block(String learner, RemovedMember former) {
    return NextStep.block(
        Reason.MEMBER_UNREACHABLE,
        "Not adding %s, since it could join a former %s: %s"
            .formatted(learner, former.name(), Words.silentNodes(List.of(former.node()))));
  }

  private NextStep awaitNotice(String learner, RemovedMember former) {
    return NextStep.hold(
        Reason.ADDING_LEARNER,
        "Waiting up to %d s to add %s, since it could join a former %s: Kubernetes needs time to notice if node %s is silent"
            .formatted(
                context.policy.silentNodeDelay().toSeconds(),
                learner,
                former.name(),
                former.node()));
  }
}
