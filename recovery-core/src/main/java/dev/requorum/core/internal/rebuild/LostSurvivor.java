package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.plan.SilentNodes;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.LossEvidence;
import java.time.Duration;
import java.util.Optional;

/**
 * A survivor whose claim is lost after it was pointed to its new directory. If its pod and claim
 * were deleted by force behind a cut, it still serves, and needs no other vote. Its pod may have
 * come and gone between two looks, so that can be on any node.
 */
record LostSurvivor(RebuildContext context) {

  /** Begins to observe this loss, whatever was observed of the one before. */
  RebuildContext noticed() {
    return observedFor(Duration.ZERO);
  }

  /** Waits until Kubernetes would have noticed a silent node, and then while any node is silent. */
  Optional<Decision> mustHaveEnded() {
    LossEvidence before = context.incident.evidence();
    Duration observed = before.observedLost().plus(Incidents.credit(before, context.now));
    Duration toNotice = context.now.policy().silentNodeDelay();
    String name = "the rebuilt " + context.survivor.name();
    if (before.observedLost().compareTo(toNotice) < 0) {
      return observedFor(observed)
          .hold(
              Reason.SURVIVOR_LOST,
              "Waiting for %d of %d s, since %s may run on a node whose silence Kubernetes has not noticed yet"
                  .formatted(observed.toSeconds(), toNotice.toSeconds(), name));
    }
    return first(
        () -> context.mustBeKnown("The nodes", context.workload.nodes()),
        () -> new SilentNodes(context.now).anyThatMayRun(name).map(context.now::within));
  }

  private RebuildContext observedFor(Duration time) {
    LossEvidence was = context.incident.evidence();
    LossEvidence now =
        new LossEvidence(time, context.now.seen().at(), was.raftIndex(), was.missing());
    return context.noting(draft -> draft.withEvidence(now));
  }
}
