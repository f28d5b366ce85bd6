package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.Obstacle;
import dev.requorum.core.internal.growth.StoppedVoters;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Survivor;
import dev.requorum.ports.record.UnusableBackup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Abandons the survivor, runs all voters, and observes the loss again as a new incident. This
 * happens if:
 *
 * <ul>
 *   <li>the survivor lost its data, and another voter or a backup can replace it;
 *   <li>the survivor's disk no longer has its database;
 *   <li>the planned backup must no longer be used, or is unusable ({@link BackupFiles});
 *   <li>a human chooses another survivor;
 *   <li>a member may be alive on a node that fell silent; or
 *   <li>Kubernetes now refuses what the rebuild creates.
 * </ul>
 *
 * <p>These cases apply only before the point of no return ({@link RebuildContext#isPastNoReturn}).
 * The decision is recorded first: the survivor has not served, and never will. After that point,
 * {@link LostDirectory} decides. A survivor that only does not run is not lost, because the rebuild
 * stops it anyway. A {@link RequestedRestore} has other cases, and no new incident follows it.
 */
record AbandonedSurvivor(RebuildContext context) {

  /** Decides for a rebuild that follows a lost quorum. Empty if it continues. */
  Optional<Decision> afterLoss(Supplier<Optional<Decision>> ifSourceIsUnfit) {
    return first(
        new Rebuild(context)::callOff,
        new ReturnedDirectory(context)::resume,
        this::ifRecorded,
        () ->
            context.isPastNoReturn()
                ? new LostDirectory(context).giveUp()
                : first(
                    new ReturnedDirectory(context)::ifOfEarlierRebuild,
                    ifSourceIsUnfit,
                    this::ifRefused,
                    this::ifNodeFellSilent));
  }

  Optional<Decision> ifRecorded() {
    return context.incident.abandoned() ? Optional.of(runAllVoters()) : Optional.empty();
  }

  Optional<Decision> ifLost() {
    boolean isLost = context.volumeIsLost() || new Fence(context).impostor().isPresent();
    boolean anotherCouldSurvive = LastBackup.isThere(context.now) || canBeReplaced();
    return isLost && anotherCouldSurvive ? lost() : Optional.empty();
  }

  /** Whether another voter has its volume. */
  boolean canBeReplaced() {
    return votersWithVolume().anyMatch(name -> !name.equals(context.survivor.name()));
  }

  Stream<String> votersWithVolume() {
    return context.known.voters().stream().filter(this::hasItsVolume).map(KnownMember::name);
  }

  /** A claim that is being deleted keeps its data for as long as its pod stays. */
  private boolean hasItsVolume(KnownMember member) {
    boolean podStays =
        context.workload.pod(member.name()).filter(pod -> !pod.terminating()).isPresent();
    return context
            .workload
            .volume(member.name())
            .filter(claim -> podStays || !claim.terminating())
            .isPresent()
        && !MemberVolume.isLost(member.name(), Optional.of(member), context.workload);
  }

  Optional<Decision> lost() {
    return abandon(
        Reason.SURVIVOR_LOST,
        context.survivor.name()
            + " lost its data before the point of no return, so another survivor is chosen");
  }

  Optional<Decision> ifChosen(Predicate<String> isAnother) {
    return context
        .now
        .chosenSurvivor()
        .filter(isAnother)
        .flatMap(
            name ->
                abandon(
                    Reason.SURVIVOR_LOST,
                    "The loss is observed anew, since %s was chosen as the survivor"
                        .formatted(name)));
  }

  private Optional<Decision> ifRefused() {
    return Plan.refused(context.now)
        .filter(why -> why.reason() == Reason.ACT_REFUSED)
        .flatMap(why -> abandon(why.reason(), why.message()));
  }

  private Optional<Decision> ifNodeFellSilent() {
    return context
        .now
        .processes()
        .except(context.survivor.name())
        .firstHoldingUp(FenceRule.REBUILD)
        .map(Obstacle::inWords)
        .map(node -> "The loss is observed anew, since %s. Nothing was changed".formatted(node))
        .flatMap(message -> abandon(Reason.MEMBER_UNREACHABLE, message));
  }

  Optional<Decision> abandon(Reason reason, String why) {
    Instant at = context.now.seen().at();
    Instant since = ReturnedDirectory.afterThoseGivenUp(context.now);
    RebuildContext noted =
        context.noting(it -> it.entering(Step.ABANDON, since).saying(reason, why).abandoned(at));
    return new AbandonedSurvivor(noted).ifRecorded();
  }

  private Decision runAllVoters() {

    return new Rebuild(context)
        .undo(context.incident.reason(), "its survivor was abandoned")
        .or(
            () ->
                StoppedVoters.runLastKnown(context.now.seen(), context.known)
                    .map(context.now::within))
        .orElseGet(
            context.incident.calledOff()
                ? new RequestedRestore(context)::close
                : this::observeAnew);
  }

  /**
   * Records this survivor's revision, to compare the next survivor with. The revision of a backup
   * says nothing of the member's own volume, which may come back. Unusable backups stay so while
   * another one is left.
   */
  private Decision observeAnew() {
    long revision = context.data.survivor().map(Survivor::revision).orElse(0L);
    RebuildContext noted = context.knowingSurvivor(it -> it.at(Math.max(it.revision(), revision)));
    List<UnusableBackup> unusable =
        LastBackup.isUsable(context.now) ? context.incident.unusableBackups() : List.of();
    return noted.now.detect(Situation.AT_ONCE, unusable);
  }
}
