package dev.requorum.core.internal.rebuild;

import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.SameLoss;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.plan.Doubt;
import dev.requorum.core.internal.plan.DoubtfulVolumes;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds a restore that may have fewer writes than an earlier one of the same loss, which was
 * abandoned or lost its pod or its claim. If the bucket has lost files in between, the directory of
 * that restore is their last copy, so only a human gives it up. The same holds for former data that
 * the plan left aside because the log has its writes.
 */
record EarlierDirectory(RebuildContext context) {

  /** Notes how far a try that has succeeded got, since only its pod knows that. */
  RebuildContext noted() {
    if (Origin.of(context.plan) != Origin.LAST_BACKUP || context.isPastNoReturn()) {
      return context;
    }
    Optional<Long> further =
        replayedRevision().filter(revision -> revision > furthestRevision(context.incident));
    if (further.isEmpty()) {
      return context;
    }
    RestoreTry tried = context.incident.restore().orElseThrow().withFurthestRevision(further);
    return context.noting(draft -> draft.restoring(tried));
  }

  private Optional<Long> replayedRevision() {
    return context
        .restorePod()
        .filter(pod -> pod.state() == RestoreView.State.SUCCEEDED)
        .filter(pod -> context.incident.newDirectory().equals(Optional.of(pod.directory())))
        .flatMap(RestoreView::replayed)
        .map(Replayed::revision);
  }

  /** What a restore of a backup was seen to reach, or else what its plan says. */
  private static long furthestRevision(Incident restore) {
    return restore
        .restore()
        .flatMap(RestoreTry::furthestRevision)
        .orElseGet(() -> restore.plan().flatMap(RecoveryPlan::backup).orElseThrow().revision());
  }

  /** A try that is ordered again has lost its pod, unless that pod was refused. */
  RestoreTry noteIfUnseen(RestoreTry tried) {
    boolean again = context.incident.restore().equals(Optional.of(tried));
    return again && !new Extras(context).waitsAfterRefusal() ? unseen(tried) : tried;
  }

  /** Gives up the try whose claim is lost. Its volume may be left, with a complete directory. */
  RebuildContext leftOnLostVolume() {
    return context
        .incident
        .restore()
        .filter(tried -> !tried.unusable())
        .map(tried -> context.noting(draft -> draft.restoring(unseen(tried).asUnusable())))
        .orElse(context);
  }

  private static RestoreTry unseen(RestoreTry tried) {
    return tried.withUnseenTry(tried.unseenTry().or(() -> Optional.of(tried.number())));
  }

  /** Follows a try that has succeeded. Empty if its directory may be used. */
  Optional<Doubt> doubt(RestoreView pod, RestoreTry result) {
    long revision = result.replayed().map(Replayed::revision).orElse(context.data.revision());
    boolean stoppedEarly = result.replayed().flatMap(Replayed::stoppedBy).isPresent();
    Predicate<Incident> mayHaveMore = one -> stoppedEarly || furthestRevision(one) > revision;
    return ofAbandonedRestore(mayHaveMore)
        .or(() -> mayHaveMore.test(context.incident) ? ofUnseenTry(result) : Optional.empty())
        .or(() -> revision < context.data.revision() ? fromBeforeTheLoss() : Optional.empty())
        .map(
            place ->
                Doubt.of(
                    "up to " + revision,
                    "The restore ends at revision %d, and %s may have more. Repair the bucket and delete pod %s, or "
                        .formatted(revision, place, pod.pod())));
  }

  private Optional<String> ofAbandonedRestore(Predicate<Incident> mayHaveMore) {
    return SameLoss.earlierIncidents(context.now.record())
        .filter(
            old ->
                Incidents.mayHaveMadeDirectory(old, context.survivor.name())
                    && !old.hasLostDirectory())
        .filter(old -> old.plan().flatMap(RecoveryPlan::backup).isPresent())
        .filter(mayHaveMore)
        .findFirst()
        .flatMap(Incident::newDirectory)
        .map(this::inWords);
  }

  /**
   * A try cannot succeed in a directory that is there. So its own first pod has made none, or made
   * it on a volume that has lost its claim since.
   */
  private Optional<String> ofUnseenTry(RestoreTry result) {
    return result
        .unseenTry()
        .flatMap(
            number ->
                number < result.number()
                    ? Optional.of(inWords(context.incident.newDirectory(number)))
                    : DoubtfulVolumes.withoutClaim(context.now)
                        .map(name -> "PersistentVolume " + name));
  }

  private Optional<String> fromBeforeTheLoss() {
    return DoubtfulVolumes.withoutLog(context.now).map(name -> "PersistentVolume " + name);
  }

  private String inWords(String directory) {
    return "directory %s of %s".formatted(directory, context.survivor.name());
  }
}
