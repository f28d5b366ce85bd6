package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Unreadable;
import dev.requorum.core.internal.incident.Decisions;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Rebuilds a cluster from its survivor. First it removes a flag that is no longer needed, calls the
 * rebuild off if the quorum is back, abandons a survivor that is lost ({@link AbandonedSurvivor}),
 * and makes sure that the data is there. Then it continues with the strategy of the plan, {@link
 * Restore} or {@link ForceNewCluster}.
 *
 * <p>Each strategy is an ordered list of conditions, and a turn acts on or waits for the first
 * unmet one. That depends only on the observation and the record, so a new process can continue at
 * any point. {@link dev.requorum.ports.record.Step} is informational.
 */
public final class Rebuild {

  private final RebuildContext context;

  private Rebuild(RebuildContext context) {
    this.context = context;
  }

  /** The decision on the record's incident. */
  public static Decision next(
      Observation seen,
      Assessment assessment,
      RecoveryRecord record,
      RecoveryPolicy policy,
      SurvivorHealth health) {
    WorkloadView workload = seen.workload();
    Incident incident = record.incident().orElseThrow();
    Decisions decisions = new Decisions(seen.at(), record, policy);
    Optional<NextStep> unreadable =
        Unreadable.block("The StatefulSet or its pods", workload.statefulSet(), workload.pods());
    if (unreadable.isPresent()) {
      return decisions.within(incident, unreadable.get());
    }
    Optional<StatefulSetView> set = workload.statefulSet().value().orElseThrow();
    if (set.isEmpty()) {
      Survivor survivor = incident.survivor().orElseThrow();
      String message =
          "The StatefulSet was deleted during a rebuild. Create it again with spec.ordinals.start %d and spec.replicas 1, so that it runs %s alone"
              .formatted(survivor.ordinal(), survivor.name());
      return decisions.within(incident, NextStep.block(Reason.WORKLOAD_MISSING, message));
    }
    return next(
        unlessForced(new RebuildContext(seen, assessment, record, set.get(), policy, health)));
  }

  /**
   * Format 1 recorded the point of no return before it set the flag. If the flag is not set, the
   * survivor was not forced, and a new directory is made for it as for any other.
   */
  private static RebuildContext unlessForced(RebuildContext context) {
    return context.incident().forcedInPlace()
            && context.toBeForced()
            && !context.statefulSet().armed()
        ? context.noting(IncidentDraft::beforeNoReturn)
        : context;
  }

  static Decision next(RebuildContext context) {
    return new Rebuild(context).next();
  }

  private Decision next() {
    return first(
            this::removeFlag,
            this::callOff,
            new AbandonedSurvivor(context)::next,
            this::mustHaveItsData)
        .orElseGet(
            () ->
                switch (context.plan().strategy()) {
                  case RESTORE -> new Restore(context).next();
                  case FORCE_NEW_CLUSTER -> new ForceNewCluster(context).next();
                });
  }

  /**
   * {@code --force-new-cluster} is in the template only until the survivor was forced. Each restart
   * in that time forces it again, which would drop members that were added. On any volume but the
   * survivor's, it would begin an empty cluster.
   */
  private Optional<Decision> removeFlag() {
    boolean needed = context.isStarted() && context.toBeForced() && !context.volumeIsLost();
    return context.statefulSet().armed() && !needed
        ? context.act(
            new Action.Disarm(context.statefulSet()),
            Reason.DISARMING,
            "Removing --force-new-cluster from the pod template")
        : Optional.empty();
  }

  /** Once the survivor was started in its new directory, the quorum may be its own. */
  private Optional<Decision> callOff() {
    if (context.isStarted() || context.assessment().verdict() != Verdict.QUORATE) {
      return Optional.empty();
    }
    return first(
        () -> context.mustBeCalledOff(Reason.HEALED),
        () -> context.mustHaveNoRestorePod("the quorum is back"),
        () -> context.mustBePointedBack(Reason.HEALED),
        this::unmarkVolumes,
        () ->
            Optional.of(
                context
                    .decisions()
                    .forget(
                        context.incident(),
                        "The quorum is back, so the rebuild was called off. No data was changed")));
  }

  /** Nothing was lost, so no claim keeps anything for this incident. */
  private Optional<Decision> unmarkVolumes() {
    Predicate<KeptDirectory> ofOthers = kept -> !kept.incident().equals(context.incident().id());
    List<VolumeMark> marks =
        context.seen().workload().volumes().value().stream()
            .flatMap(List::stream)
            .filter(volume -> !volume.marks().kept().stream().allMatch(ofOthers))
            .map(volume -> volume.keeping(ofOthers))
            .toList();
    return marks.isEmpty()
        ? Optional.empty()
        : context.act(
            new Action.MarkVolumes(marks),
            Reason.HEALED,
            "The quorum is back. Removing the marks of this rebuild from the claims");
  }

  /** Started alone without its data, the survivor would begin an empty cluster. */
  private Optional<Decision> mustHaveItsData() {
    return Unreadable.block("The volumes", context.seen().workload().volumes())
        .map(context::decide)
        .or(() -> context.volumeIsLost() ? first(this::seal, this::whyNoData) : Optional.empty());
  }

  /** On another volume, a survivor configured to start alone would begin an empty cluster. */
  private Optional<Decision> seal() {
    boolean open = context.seen().workload().told().filter(told -> !told.isSealed()).isPresent();
    return context.isPastNoReturn() && open
        ? new NewDirectory(context).pointMembers()
        : Optional.empty();
  }

  private Optional<Decision> whyNoData() {
    return LastBackup.isThere(context.seen(), context.assessment())
        ? LastBackup.obstacle(context.seen(), context.assessment(), context.record())
            .map(context::decide)
        : context.block(
            Reason.NO_SURVIVOR,
            "The volume of %s, the survivor, is lost, and %s. Restore from a backup"
                .formatted(
                    context.survivor().name(),
                    context.isPastNoReturn()
                        ? "no other member has what was written since the rebuild"
                        : "no other voter has its volume"));
  }
}
