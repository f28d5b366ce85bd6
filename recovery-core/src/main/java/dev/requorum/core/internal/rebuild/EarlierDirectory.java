package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.SameLoss;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.plan.PlanDraft;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import java.util.Optional;

/**
 * Holds a restore that may have fewer writes than an abandoned one of the same loss. If the bucket
 * has lost files in between, the directory of that restore is their last copy, so only a human
 * gives it up.
 */
record EarlierDirectory(RebuildContext context) {

  /** Follows a try that has succeeded. Empty if its directory may be used. */
  Optional<Decision> mustHaveNoMore(RestoreView pod, RestoreTry result) {
    long revision = result.replayed().map(Replayed::revision).orElse(context.data.revision());
    boolean stoppedEarly = result.replayed().flatMap(Replayed::stoppedBy).isPresent();
    return SameLoss.earlierIncidents(context.now.record())
        .filter(
            old ->
                Incidents.mayHaveMadeDirectory(old, context.survivor.name())
                    && !old.hasLostDirectory())
        .filter(
            old ->
                old.plan()
                    .flatMap(RecoveryPlan::backup)
                    .filter(planned -> stoppedEarly || planned.revision() > revision)
                    .isPresent())
        .findFirst()
        .flatMap(old -> awaitApproval(pod, old, revision));
  }

  private Optional<Decision> awaitApproval(RestoreView pod, Incident old, long revision) {
    RecoveryPlan plan =
        new PlanDraft(context.now.policy(), context.incident.id()).endingAt(context.plan, revision);
    RebuildContext shorter = context.noting(draft -> draft.planning(Optional.of(plan)));
    return shorter.isApproved()
        ? Optional.empty()
        : shorter.block(
            Reason.AWAITING_APPROVAL,
            "The restore ends at revision %d, and directory %s of %s may have more. Repair the bucket and delete pod %s, or %s"
                .formatted(
                    revision,
                    old.newDirectory().orElseThrow(),
                    context.survivor.name(),
                    pod.pod(),
                    context.now.seen().goal().vocabulary().approval() + plan.hash()));
  }
}
