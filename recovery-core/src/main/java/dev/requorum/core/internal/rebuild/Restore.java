package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.Step;
import java.util.Optional;

/**
 * Rebuilds a cluster by restoring the survivor's database: it becomes a new cluster, with a
 * revision that no client has seen.
 */
record Restore(RebuildContext context) {

  /** Takes the first unfinished step. */
  Decision next() {
    Fence fence = new Fence(context);
    RebuiltSurvivor survivor = new RebuiltSurvivor(context);
    OrdinalWindow alone = OrdinalWindow.only(context.survivor.ordinal());
    return first(
            fence::cutOthersOff,
            fence::stopSurvivor,
            new NewDirectory(context.at(Step.RESTORE))::make,
            () -> new Adoption(context).next(new Action.Resize(context.statefulSet, alone)),
            this::leaveOriginal,
            () -> survivor.verify(Step.VERIFY, Reason.VERIFYING))
        .orElseGet(survivor::scaleOut);
  }

  /** The survivor may have been started before it was pointed to the new directory. */
  private Optional<Decision> leaveOriginal() {
    Optional<ClusterId> former = context.known.clusterId();
    boolean original =
        context.status().map(MemberStatus::clusterId).equals(former)
            || context.now.seen().etcd().servesPeersOnly(context.survivor.name(), former);
    return former.isPresent() && original
        ? context
            .at(Step.VERIFY)
            .noting(IncidentDraft::outdatingDirectory)
            .restart(Reason.VERIFYING, "since it runs on its original data")
        : Optional.empty();
  }
}
