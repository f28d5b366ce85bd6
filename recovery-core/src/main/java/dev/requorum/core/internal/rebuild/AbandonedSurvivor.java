package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.growth.StoppedVoters;
import dev.requorum.core.internal.incident.Decisions;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.internal.quorum.MemberVolume;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Survivor;
import java.util.Optional;

/**
 * Abandons the survivor, runs all voters, and observes the loss again as a new incident. This
 * happens if:
 *
 * <ul>
 *   <li>the survivor lost its data, and another voter or a backup can replace it;
 *   <li>the planned backup must no longer be used;
 *   <li>a member may be alive on a node that fell silent; or
 *   <li>Kubernetes now refuses what the rebuild creates.
 * </ul>
 *
 * <p>These cases apply only before the point of no return ({@link RebuildContext#isPastNoReturn}).
 * The decision is recorded first: the survivor has not served, and never will. After that point, a
 * survivor is abandoned only if nothing but a backup is left. A survivor that only does not run is
 * not lost, because the rebuild stops it anyway.
 */
final class AbandonedSurvivor {

  private final RebuildContext context;
  private final Survivor survivor;

  AbandonedSurvivor(RebuildContext context) {
    this.context = context;
    this.survivor = context.survivor();
  }

  /** Empty if the rebuild continues. */
  Optional<Decision> next() {
    if (context.incident().abandoned()) {
      return Optional.of(runAllVoters());
    }
    if (context.isPastNoReturn()) {
      return context.volumeIsLost() && onlyABackupIsLeft() ? Optional.of(lost()) : Optional.empty();
    }
    if (context.startsFromBackup()) {
      Optional<NextStep> obstacle =
          LastBackup.obstacle(
              context.plan(), context.seen(), context.assessment(), context.record());
      if (obstacle.isPresent()) {
        return obstacle.get().reason() == Reason.EVIDENCE_INCOMPLETE
            ? obstacle.map(context::decide)
            : Optional.of(abandon(obstacle.get().reason(), obstacle.get().message()));
      }
    }
    if (isLost() && anotherCouldSurvive()) {
      return Optional.of(lost());
    }
    Optional<String> refusal = context.seen().refusal().value().flatMap(found -> found);
    if (refusal.isPresent()) {
      return Optional.of(abandon(Reason.ACT_REFUSED, Words.wouldBeRefused(refusal.get())));
    }
    return Fence.silentNodeOfOthers(context, Optional.of(survivor.name()))
        .map(
            node ->
                abandon(
                    Reason.MEMBER_UNREACHABLE,
                    "The loss is observed anew, since %s. Nothing was changed".formatted(node)));
  }

  private Decision lost() {
    return abandon(
        Reason.SURVIVOR_LOST,
        "%s lost its data before the point of no return, so another survivor is chosen"
            .formatted(survivor.name()));
  }

  private boolean isLost() {
    return context.volumeIsLost() || Fence.impostor(context).isPresent();
  }

  private boolean onlyABackupIsLeft() {
    return LastBackup.obstacle(context.seen(), context.assessment(), context.record()).isEmpty();
  }

  private boolean anotherCouldSurvive() {
    return LastBackup.isThere(context.seen(), context.assessment())
        || context.record().lastKnown().voters().stream()
            .filter(member -> !member.id().equals(survivor.id()))
            .anyMatch(this::couldSurvive);
  }

  private boolean couldSurvive(KnownMember member) {
    WorkloadView workload = context.seen().workload();
    return workload.volume(member.name()).filter(volume -> !volume.terminating()).isPresent()
        && !MemberVolume.isLost(member.name(), Optional.of(member), workload);
  }

  private Decision abandon(Reason reason, String why) {
    return new AbandonedSurvivor(
            context
                .at(Step.ABANDON)
                .noting(draft -> draft.saying(reason, why).abandoned(context.seen().at())))
        .runAllVoters();
  }

  private Decision runAllVoters() {
    return first(
            () -> context.mustBeCalledOff(context.incident().reason()),
            () -> context.mustHaveNoRestorePod("its survivor was abandoned"),
            () -> context.mustBePointedBack(context.incident().reason()),
            () ->
                StoppedVoters.run(
                        context.seen(),
                        context.record().lastKnown().voters().stream().map(KnownMember::name))
                    .map(context::decide))
        .orElseGet(this::observeAnew);
  }

  /** Records this survivor's revision, to compare the next survivor with. */
  private Decision observeAnew() {
    return context
        .knowingSurvivor(member -> member.at(Math.max(member.revision(), survivor.revision())))
        .decisions()
        .detect(context.assessment(), Decisions.AT_ONCE);
  }
}
