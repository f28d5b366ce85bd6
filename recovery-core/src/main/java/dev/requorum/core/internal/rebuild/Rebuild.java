package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.Optional;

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
public record Rebuild(RebuildContext context) {

  public static Decision next(Situation now, SurvivorHealth health, Rehearsals rehearsals) {
    WorkloadView workload = now.workload();
    Optional<NextStep> unreadable =
        Plan.unreadable("The StatefulSet or its pods", workload.statefulSet(), workload.pods());
    if (unreadable.isPresent()) {
      return now.within(unreadable.get());
    }
    if (workload.statefulSet().value().orElseThrow().isEmpty()) {
      Recipient survivor = Recipient.of(now.incident().plan().orElseThrow());
      String message =
          "The StatefulSet was deleted during a rebuild. Create it again with spec.ordinals.start %d and spec.replicas 1, so that it runs %s alone"
              .formatted(survivor.ordinal(), survivor.name());
      return now.within(NextStep.block(Reason.WORKLOAD_MISSING, message));
    }
    RebuildContext context = unlessForced(new RebuildContext(now, health, rehearsals));
    context = new OutdatedCopy(context).noted();
    context = new Fence(context).noted();
    return new Rebuild(new EarlierDirectory(context).noted()).next();
  }

  /**
   * Format 1 recorded the point of no return before it set the flag. If the flag is not set, the
   * survivor was not forced, and a new directory is made for it as for any other.
   */
  private static RebuildContext unlessForced(RebuildContext context) {
    return context.incident.forcedInPlace() && context.toBeForced() && !context.statefulSet.armed()
        ? context.noting(IncidentDraft::beforeNoReturn)
        : context;
  }

  Decision next() {
    return first(this::removeFlag, context.source()::obstacle, this::resume, this::mustHaveItsData)
        .orElseGet(this::followPlan);
  }

  private Decision followPlan() {
    return switch (context.plan.strategy()) {
      case RESTORE -> new Restore(context).next();
      case FORCE_NEW_CLUSTER -> new ForceNewCluster(context).next();
    };
  }

  /**
   * {@code --force-new-cluster} is in the template only until the survivor was forced. Each restart
   * in that time forces it again, which would drop members that were added.
   */
  private Optional<Decision> removeFlag() {
    boolean needed = context.isStarted() && context.toBeForced() && !context.volumeIsLost();
    String message = "Removing --force-new-cluster from the pod template";
    return context.statefulSet.armed() && !needed
        ? context.act(new Action.Disarm(context.statefulSet), Reason.DISARMING, message)
        : Optional.empty();
  }

  /** An incident that was abandoned with a data loss stays on record. */
  Optional<Decision> callOff() {
    if (!context.hasFormerQuorum() || context.hasLostItsDirectory()) {
      return Optional.empty();
    }
    String message = "The quorum is back, so the rebuild was called off. No data was changed";
    return undo(Reason.HEALED, "the quorum is back")
        .or(new Adoption(context)::unmarkVolumes)
        .or(() -> Optional.of(context.now.forget(message)));
  }

  /**
   * Ensures that no pending action of this rebuild can change the StatefulSet. Then points members
   * to their former directory, before any wait in which one could start in the new one, and deletes
   * the restore pod.
   */
  Optional<Decision> undo(Reason reason, String why) {
    return first(
        () -> new CallOffMark(context).callOff(reason),
        new LostDirectory(context)::leave,
        () -> new Adoption(context).pointBack(reason),
        () ->
            context
                .incident
                .restore()
                .flatMap(
                    any -> context.mustBeKnown("The restore pod", context.now.seen().restore())),
        () -> context.mustHaveNoRestorePod(why));
  }

  /** The quorum may be lost again before a rebuild that is called off has ended. */
  private Optional<Decision> resume() {
    return new CallOffMark(context)
        .resume(
            Reason.FENCING, "Going on with the rebuild, since the former quorum is no longer seen");
  }

  /** Nothing more is done for a survivor whose volume is lost. */
  private Optional<Decision> mustHaveItsData() {
    return context
        .mustBeKnown("The volumes", context.workload.volumes())
        .or(() -> context.volumeIsLost() ? first(this::seal, this::whyNoData) : Optional.empty());
  }

  /**
   * An earlier release may have configured the survivor to start alone, so that it would begin an
   * empty cluster on another volume.
   */
  private Optional<Decision> seal() {
    boolean open = context.workload.told().filter(told -> !told.isSealed()).isPresent();
    return context.isPastNoReturn() && open
        ? new Adoption(context).pointMembers()
        : Optional.empty();
  }

  /** Another voter that may be alive is named first, since no backup is used before it is gone. */
  private Optional<Decision> whyNoData() {
    if (LastBackup.isThere(context.now)) {
      return LastBackup.obstacle(context.now).map(context.now::within);
    }
    String others =
        context.isPastNoReturn()
            ? "no other member has what was written since the rebuild"
            : "no other voter has its volume";
    String message =
        "The volume of %s, the survivor, is lost, and %s. Restore from a backup"
            .formatted(context.survivor.name(), others);
    return first(
        new LostDirectory(context)::askForChoice,
        context::mustHaveNoOtherAlive,
        () -> context.block(Reason.NO_SURVIVOR, message));
  }
}
