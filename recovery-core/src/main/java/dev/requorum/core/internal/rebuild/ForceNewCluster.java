package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.record.Step;
import java.util.List;
import java.util.Optional;

/**
 * Rebuilds a cluster by starting a copy of the survivor's data with {@code --force-new-cluster}:
 * cluster id, member id and revisions are kept. Once the loss is recorded, {@link Rebuild} removes
 * the flag from the template, and the pod is restarted without it. Members are added only after
 * that, so an earlier restart removes none.
 *
 * <p>Not guaranteed: that a write made while the flag is set survives a kill of etcd. With the
 * flag, etcd discards log entries not yet marked committed, which can include the last acknowledged
 * write.
 */
record ForceNewCluster(RebuildContext context) {

  /** Takes the first unfinished step. */
  Decision next() {
    RebuiltSurvivor survivor = new RebuiltSurvivor(context);
    return context.toBeForced() ? withFlag(survivor) : withoutFlag(survivor);
  }

  /** Ends by recording the data loss, once. From then on the survivor must run without the flag. */
  private Decision withFlag(RebuiltSurvivor survivor) {
    Fence fence = new Fence(context);
    Action arm =
        new Action.Arm(context.statefulSet, context.survivor.name(), context.incident.id());
    return first(
            fence::cutOthersOff,
            fence::stopSurvivor,
            new NewDirectory(context.at(Step.RESTORE))::make,
            () -> new Adoption(context).next(arm),
            () -> survivor.verify(Step.VERIFY, Reason.VERIFYING))
        .orElseGet(() -> new Rebuild(survivor.withDataLoss().at(Step.DISARM)).next());
  }

  private Decision withoutFlag(RebuiltSurvivor survivor) {
    Adoption adoption = new Adoption(context);
    return first(
            adoption::markVolumes,
            adoption::pointMembers,
            this::restartWithoutFlag,
            () -> survivor.verify(Step.VERIFY_AGAIN, Reason.VERIFYING_AGAIN),
            this::removeFormerMember)
        .orElseGet(survivor::scaleOut);
  }

  /**
   * Restarts a pod that still has the flag from the previous template. It must run alone, and the
   * StatefulSet may have been scaled since.
   */
  private Optional<Decision> restartWithoutFlag() {
    RebuildContext disarming = context.at(Step.DISARM);
    if (!context.runsSurvivorAlone()) {
      return disarming.cutToSurvivor(Reason.RESIZING);
    }
    return context.pod().filter(pod -> !pod.forceFlag()).isPresent()
        ? Optional.empty()
        : first(
            disarming::mustStartAgain,
            () -> disarming.restart(Reason.DISARMING, "without --force-new-cluster"));
  }

  /** Some releases of etcd keep former members in the list. */
  private Optional<Decision> removeFormerMember() {
    for (Member member : context.assessment.members().orElse(List.of())) {
      if (!member.id().equals(context.survivor.id())) {
        String message = "Removing former member %s (%s)".formatted(member.podName(), member.id());
        Action remove = new Action.Remove(member.id());
        return context.at(Step.VERIFY_AGAIN).act(remove, Reason.REMOVING_MEMBER, message);
      }
    }
    return Optional.empty();
  }
}
