package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.plan.SilentNodes;
import dev.requorum.ports.Reason;
import java.util.Optional;

/**
 * A survivor whose claim is lost after it was pointed to its new directory. If its pod and claim
 * were deleted by force behind a cut, it still serves, and needs no other vote. Its pod may have
 * come and gone between two looks, so that can be on any node.
 */
record LostSurvivor(RebuildContext context) {

  /** Waits until Kubernetes would have noticed a silent node, and then while any node is silent. */
  Optional<Decision> mustHaveEnded() {
    String name = "the rebuilt " + context.survivor.name();
    return first(
        () -> new UnnoticedSilence(context).await(Reason.SURVIVOR_LOST, name),
        () -> context.mustBeKnown("The nodes", context.workload.nodes()),
        () -> new SilentNodes(context.now).anyThatMayRun(name).map(context.now::within));
  }
}
