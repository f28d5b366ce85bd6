package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Step;
import java.util.Optional;

/**
 * Goes on with a rebuild that {@link LostDirectory} gave up for a lost volume, if that volume comes
 * back before any other data has served. The new directory may have writes that nothing else has.
 * Its report is withdrawn last, when no member can start on former data any more.
 */
public record ReturnedDirectory(RebuildContext context) {
  /** Makes that rebuild the current incident again, in the place of a loss that is observed. */
  public static Optional<Decision> reopen(Situation now) {
    return earlier(now)
        .filter(any -> now.assessment().verdict() == Verdict.LOST)
        .map(
            old ->
                now.with(Incidents.reopen(now.record(), old))
                    .decide(NextStep.hold(Reason.ADOPTING, isBack(old)), Situation.AT_ONCE));
  }

  /** Abandons a later rebuild of the same loss. */
  Optional<Decision> ifOfEarlierRebuild() {
    return earlier(context.now)
        .flatMap(old -> new AbandonedSurvivor(context).abandon(Reason.FRESHER_VOLUME, isBack(old)));
  }

  private static Optional<Incident> earlier(Situation now) {
    return Incidents.withLostDirectory(now.record())
        .reduce((before, last) -> last)
        .filter(old -> hasReturned(old, now));
  }

  private static boolean hasReturned(Incident incident, Situation now) {
    if (!Incidents.hasLostDirectory(incident)
        || incident.restore().filter(made -> !made.unusable()).isEmpty()) {
      return false;
    }
    Recipient survivor = Recipient.of(incident.plan().orElseThrow());
    return !MemberVolume.isLost(survivor.name(), now.known().member(survivor.id()), now.workload())
        && now.workload().volume(survivor.name()).filter(one -> !one.terminating()).isPresent();
  }

  private static String isBack(Incident incident) {
    return "The volume of %s is back, so the rebuild goes on in %s"
        .formatted(
            incident.survivor().orElseThrow().name(), Words.directory(incident.newDirectory()));
  }

  /** Empty if the rebuild stays abandoned. */
  Optional<Decision> resume() {
    if (!hasReturned(context.incident, context.now)) {
      return Optional.empty();
    }
    return first(
        () -> context.mustBeKnown("The initial cluster", context.workload.initialCluster()),
        () -> context.pointsToNewDirectory() ? withdrawReport() : leaveFormerData());
  }

  private Optional<Decision> leaveFormerData() {
    if (context.hasFormerQuorum()) {
      return Optional.empty();
    }
    Fence fence = new Fence(context);
    String message = isBack(context.incident);
    if (!fence.runsNobody()) {
      return first(
          () -> context.mustBeLost("stopping"),
          context::mustStartAgain,
          fence::mustNotBeRefused,
          () -> context.stopAll(message));
    }
    Action point =
        new Action.WriteInitialCluster(
            context.workload.told(), InitialCluster.sealed().in(context.newDirectory()));
    return first(fence::mustHaveStopped, () -> context.act(point, Reason.ADOPTING, message));
  }

  /**
   * Another mark on the StatefulSet refuses the acts that a process which hung has decided for the
   * abandoned rebuild.
   */
  private Optional<Decision> withdrawReport() {
    String mark = context.incident.id() + "-abandoned";
    String message = isBack(context.incident);
    if (!context.statefulSet.calledOff().equals(Optional.of(mark))) {
      return context.act(new Action.CallOff(context.statefulSet, mark), Reason.ADOPTING, message);
    }
    return context
        .at(Step.ADOPT)
        .noting(draft -> draft.resumed(context.now.seen().at()).outdatingDirectory())
        .holdBriefly(Reason.ADOPTING, message);
  }
}
