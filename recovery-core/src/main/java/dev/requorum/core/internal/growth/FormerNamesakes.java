package dev.requorum.core.internal.growth;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.Obstacle;
import dev.requorum.core.internal.fence.Processes;
import dev.requorum.ports.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Holds up a learner while a former owner of a member's name may run. */
record FormerNamesakes(GrowthContext context) {

  /** Empty if this learner can be added. */
  Optional<NextStep> holdUp(String learner) {
    return first(FenceRule.LEARNER, former -> notAdding(learner, former));
  }

  /** Empty if this learner can vote. */
  Optional<NextStep> holdUpPromotion(String learner) {
    return first(FenceRule.PROMOTION, former -> notPromoting(learner, former));
  }

  private Optional<NextStep> first(FenceRule rule, Function<Obstacle, NextStep> wait) {
    return Processes.of(context.seen, context.assessment, context.record, context.policy)
        .firstHoldingUp(rule)
        .map(
            context.workload.nodes().isKnown()
                ? wait
                : any -> GrowthContext.unreadable("The nodes"));
  }

  private NextStep notAdding(String learner, Obstacle former) {
    String why = "%s, since it could join %s: ".formatted(learner, former.process().inWords());
    return former.silentNode().isPresent()
        ? block("Not adding " + why, former)
        : NextStep.hold(
            Reason.ADDING_LEARNER,
            "Waiting up to %d s to add %sKubernetes needs time to notice if node %s is silent"
                .formatted(context.policy.silentNodeDelay().toSeconds(), why, nodeOf(former)));
  }

  private static NextStep notPromoting(String learner, Obstacle former) {
    String why =
        "Not promoting %s, since %s could still join: "
            .formatted(learner, former.process().inWords());
    return former.silentNode().isPresent()
        ? block(why, former)
        : NextStep.hold(
            Reason.PROMOTING, why + "waiting for a heartbeat from node " + nodeOf(former));
  }

  private static NextStep block(String why, Obstacle former) {
    return NextStep.block(
        Reason.MEMBER_UNREACHABLE, why + Words.silentNodes(List.of(nodeOf(former))));
  }

  private static String nodeOf(Obstacle former) {
    return former.process().lastNode().orElseThrow();
  }
}
