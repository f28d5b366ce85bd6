package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.ports.Reason;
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
final class ForceNewCluster {

  private final RebuildContext context;
  private final Fence fence;
  private final NewDirectory directory;
  private final RebuiltSurvivor survivor;

  ForceNewCluster(RebuildContext context) {
    this.context = context;
    this.fence = new Fence(context);
    this.directory = new NewDirectory(context);
    this.survivor = new RebuiltSurvivor(context);
  }

  /** Takes the first unfinished step. */
  Decision next() {
    return context.toBeForced() ? withFlag() : withoutFlag();
  }

  private Decision withFlag() {
    return first(
            fence::cutOthersOff,
            fence::stopSurvivor,
            directory::make,
            () -> context.at(Step.ADOPT).mustBeLost("starting"),
            directory::markVolumes,
            directory::pointMembers,
            this::force,
            directory::discardPod,
            () -> survivor.verify(Step.VERIFY, Reason.VERIFYING))
        .orElseGet(this::account);
  }

  private Decision withoutFlag() {
    return first(
            directory::markVolumes,
            directory::pointMembers,
            this::runAlone,
            this::restartWithoutFlag,
            () -> survivor.verify(Step.VERIFY_AGAIN, Reason.VERIFYING_AGAIN),
            this::removeFormerMember)
        .orElseGet(survivor::scaleOut);
  }

  private Optional<Decision> force() {
    return directory.start(
        new Action.Arm(context.statefulSet(), context.survivor().name(), context.incident().id()));
  }

  /** Records the data loss once. From then on the survivor must run without the flag. */
  private Decision account() {
    return Rebuild.next(
        context
            .at(Step.DISARM)
            .noting(
                draft ->
                    draft.withDataLoss(
                        LossAccount.of(context.seen(), context.record(), survivor.status()))));
  }

  /** The StatefulSet may have been scaled since. */
  private Optional<Decision> runAlone() {
    return context.runsSurvivorAlone()
        ? Optional.empty()
        : context.at(Step.DISARM).cutToSurvivor(Reason.RESIZING);
  }

  /** Restarts a pod that still has the flag from the previous template. */
  private Optional<Decision> restartWithoutFlag() {
    RebuildContext disarming = context.at(Step.DISARM);
    return context.pod().filter(pod -> !pod.forceFlag()).isPresent()
        ? Optional.empty()
        : first(
            disarming::mustStartAgain,
            () -> disarming.restart(Reason.DISARMING, "without --force-new-cluster"));
  }

  /** Some releases of etcd keep former members in the list. */
  private Optional<Decision> removeFormerMember() {
    return context.assessment().members().stream()
        .flatMap(List::stream)
        .filter(member -> !member.id().equals(context.survivor().id()))
        .findFirst()
        .flatMap(
            member ->
                context
                    .at(Step.VERIFY_AGAIN)
                    .act(
                        new Action.Remove(member.id()),
                        Reason.REMOVING_MEMBER,
                        "Removing former member %s (%s)".formatted(member.podName(), member.id())));
  }
}
