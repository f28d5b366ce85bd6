package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.internal.plan.PlanDraft;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.TopUp;
import java.util.Optional;

/**
 * Offers the backup without its log after all tries with the log have failed. It does not ask why
 * they did: a container that was killed cannot say.
 *
 * <p>That plan gives up stored writes, so it needs an approval in every mode. The failed pod stays
 * meanwhile. If a human deletes it instead, the log is tried again.
 */
record BackupAlone(RebuildContext context) {

  /** Follows the last try. Empty if there is no log to omit, or a try without it has failed. */
  Optional<Decision> afterFailure(RestoreView pod, RestoreTry tried) {
    if (!isPlanned()) {
      return LastBackup.baseOfLog(context.now)
          .flatMap(base -> planning(base, pod, tried).awaitApproval(pod));
    }
    return tried.unusable() && suspectsLog() ? awaitApproval(pod) : Optional.empty();
  }

  private BackupAlone planning(LogBase base, RestoreView pod, RestoreTry tried) {
    var log = new TopUp(base.timeline(), context.data.revision(), Optional.of(pod.detail()));
    RebuildContext failed =
        context.noting(draft -> draft.restoring(tried.asUnusable().toppingUp(Optional.of(log))));
    RecoveryPlan plan =
        new PlanDraft(context.now.policy(), context.incident.id())
            .withoutLog(context.plan, base.backup(), failed.now.record());
    return new BackupAlone(failed.noting(draft -> draft.planning(Optional.of(plan))));
  }

  private Optional<Decision> awaitApproval(RestoreView pod) {
    if (context.isApproved()) {
      return context
          .noting(draft -> draft.restartingStep(context.now.seen().at()))
          .discard(pod, Reason.RESTORING, "the plan without the log is approved");
    }
    long lost = Revisions.lostAtLeast(context.now.record(), context.plan.backup().orElseThrow());
    return context.block(
        Reason.AWAITING_APPROVAL,
        "The restore failed: to try again, delete pod %s. To use only %s and no log, losing %s, %s"
            .formatted(
                pod.pod(),
                context.plan.source(),
                lost > 0 ? Words.atLeast(lost) : "any later writes",
                context.howToApprove()));
  }

  /** No pod omits the log without an approval, or after that has failed, too. */
  Optional<Decision> ifLogIsTriedAgain() {
    return isPlanned() && context.restorePod().isEmpty() && !(context.isApproved() && suspectsLog())
        ? new AbandonedSurvivor(context)
            .abandon(
                Reason.RESTORE_FAILED,
                "The restore pod was deleted, so the backup is tried again with any log that it has")
        : Optional.empty();
  }

  boolean isPlanned() {
    return context.incident.omittedLog().isPresent();
  }

  private boolean suspectsLog() {
    return context.incident.omittedLog().flatMap(TopUp::whyNot).isPresent();
  }
}
