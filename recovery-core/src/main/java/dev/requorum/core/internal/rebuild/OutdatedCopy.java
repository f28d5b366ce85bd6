package dev.requorum.core.internal.rebuild;

import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.ports.record.RestoreTry;
import java.util.Optional;

/**
 * Notices that the survivor's original data may have changed since it was copied. Somebody can
 * scale the StatefulSet up and down again between two observations, and only its generation shows
 * that.
 */
record OutdatedCopy(RebuildContext context) {

  RestoreTry withStatefulSet(RestoreTry tried) {
    return tried.withStatefulSet(Optional.of(statefulSetBefore(0)));
  }

  boolean statefulSetIsAsRecorded() {
    return !changedBeyond(0).orElse(true);
  }

  /** The context, in which the copy counts as outdated if the StatefulSet has changed. */
  RebuildContext noted() {
    boolean changed =
        hasUnreportedCopy() && changedBeyond(ownChanges()).orElseGet(this::showsStartByHand);
    return changed ? context.noting(IncidentDraft::outdatingDirectory) : context;
  }

  /** A try without a pod is ordered again, with the StatefulSet as it is then. */
  private boolean hasUnreportedCopy() {
    return context.isPastNoReturn()
        ? context.incident.dataLoss().isEmpty()
        : context.restorePod().isPresent();
  }

  /** All that can be seen if an earlier release ordered the try, without the generation. */
  private boolean showsStartByHand() {
    return context.isPastNoReturn()
        && context.statefulSet.window().replicas() > 0
        && !context.runsSurvivorAlone();
  }

  /** One change starts the survivor. */
  private int ownChanges() {
    return context.runsSurvivorAlone() ? 1 : 0;
  }

  /** Empty if the try does not record the StatefulSet. */
  private Optional<Boolean> changedBeyond(int changes) {
    return context
        .incident
        .restore()
        .flatMap(RestoreTry::statefulSet)
        .map(then -> !then.equals(statefulSetBefore(changes)));
  }

  private String statefulSetBefore(int changes) {
    return context.statefulSet.uid() + "/" + (context.statefulSet.generation() - changes);
  }
}
