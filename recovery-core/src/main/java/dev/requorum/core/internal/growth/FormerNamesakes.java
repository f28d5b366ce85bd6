package dev.requorum.core.internal.growth;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.RemovedMembers;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RemovedMember;
import java.util.List;
import java.util.Optional;

/**
 * The removed members whose names belong to other members by now. A learner asks the members by
 * their names, and DNS may still lead it to a former owner of one.
 */
record FormerNamesakes(GrowthContext context) {

  /** Empty if none of them may run, so that this learner can be added. */
  Optional<NextStep> holdUp(String learner) {
    List<RemovedMember> namesakes =
        context.known.removed().stream().filter(this::hasNameOfMember).toList();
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
                    .within(context.policy.silentNodeDelay())
                    .findFirst()
                    .map(former -> awaitNotice(learner, former)));
  }

  /** An operator that may never see them still has to replace members. */
  private Optional<NextStep> awaitNodes() {
    return context.workload.nodesMayBeReadLater()
        ? Optional.of(GrowthContext.unreadable("The nodes"))
        : Optional.empty();
  }

  private boolean hasNameOfMember(RemovedMember former) {
    return context.ours.stream().anyMatch(one -> one.podName().equals(former.name()));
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
