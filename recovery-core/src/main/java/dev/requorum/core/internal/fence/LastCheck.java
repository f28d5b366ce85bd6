package dev.requorum.core.internal.fence;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.PlannedData;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Map;
import java.util.Optional;

/**
 * Holds a decision against {@link FenceRule}, whichever step has made it. A step that forgets to
 * wait then stops a recovery instead of forking the cluster.
 *
 * @param before the record on which the decision was made
 */
public record LastCheck(
    Observation seen, Assessment assessment, RecoveryRecord before, RecoveryPolicy policy) {

  private static final String STOPPED = "Stopped by the last check, which is a defect to report. ";

  private interface Row {
    Optional<FenceRule> of(LastCheck check, Decision decision);
  }

  private static final Row NOBODY = (check, decision) -> Optional.empty();

  /** A test demands an entry for each kind of action. One without it gets the strictest row. */
  static final Map<Class<? extends Action>, Row> ROWS =
      Map.ofEntries(
          Map.entry(Action.Restore.class, always(FenceRule.NEW_DIRECTORY)),
          Map.entry(Action.Arm.class, LastCheck::ofStart),
          Map.entry(Action.Resize.class, LastCheck::ofResize),
          Map.entry(Action.WriteInitialCluster.class, LastCheck::ofPointing),
          Map.entry(Action.AddLearner.class, always(FenceRule.LEARNER)),
          Map.entry(Action.Promote.class, always(FenceRule.PROMOTION)),
          // These start no etcd on other data, and give none a vote.
          Map.entry(Action.None.class, NOBODY),
          Map.entry(Action.Disarm.class, NOBODY),
          Map.entry(Action.CallOff.class, NOBODY),
          Map.entry(Action.RestartPod.class, NOBODY),
          Map.entry(Action.EvictPod.class, NOBODY),
          Map.entry(Action.DiscardVolume.class, NOBODY),
          Map.entry(Action.ReplaceVolume.class, NOBODY),
          Map.entry(Action.SetAside.class, NOBODY),
          Map.entry(Action.Remove.class, NOBODY),
          Map.entry(Action.UpdatePeerUrl.class, NOBODY),
          Map.entry(Action.MoveLeader.class, NOBODY),
          Map.entry(Action.ClearAlarm.class, NOBODY),
          Map.entry(Action.DiscardRestore.class, NOBODY),
          Map.entry(Action.DiscardEmptyVolume.class, NOBODY),
          Map.entry(Action.MarkVolumes.class, NOBODY));

  /** If present, the caller drops both the act and the change of the record, and blocks with it. */
  public Optional<NextStep> objection(Decision decision) {
    RecoveryRecord next = decision.next();
    Row row = ROWS.getOrDefault(decision.action().getClass(), always(FenceRule.NO_RETURN));
    return NextStep.first(
        () ->
            beginsRebuild(next)
                ? objection(FenceRule.REBUILD, withoutSurvivor(next))
                : Optional.empty(),
        // That decision ends the step by whose time the delay is counted.
        () ->
            passesNoReturn(next)
                ? objection(FenceRule.NO_RETURN, processes(before))
                : Optional.empty(),
        () -> row.of(this, decision).flatMap(rule -> objection(rule, processes(next))));
  }

  /** Whether this decision is such an objection. */
  public static boolean hasStopped(Decision decision) {
    return decision.blocked() && decision.message().startsWith(STOPPED);
  }

  private static Optional<NextStep> objection(FenceRule rule, Processes processes) {
    return processes
        .firstHoldingUp(rule)
        .map(
            one ->
                "%sBefore %s, a process must have ended: %s"
                    .formatted(STOPPED, rule.act(), Words.quote(one.inWords())))
        .map(message -> NextStep.block(Reason.FENCING, message));
  }

  private boolean beginsRebuild(RecoveryRecord next) {
    return next.attempts() > before.attempts();
  }

  /** A lost directory that comes back has passed that point before. */
  private boolean passesNoReturn(RecoveryRecord next) {
    return rebuild(next)
        .filter(one -> one.noReturnAt().isPresent())
        .filter(
            one ->
                before
                    .incidents()
                    .filter(was -> was.id().equals(one.id()))
                    .noneMatch(was -> was.noReturnAt().isPresent() || was.hasLostDirectory()))
        .isPresent();
  }

  private static Row always(FenceRule rule) {
    return (check, decision) -> Optional.of(rule);
  }

  private Optional<FenceRule> ofResize(Decision decision) {
    Action.Resize resize = (Action.Resize) decision.action();
    return resize.seen().window().replicas() == 0 && resize.window().replicas() > 0
        ? ofStart(decision)
        : Optional.empty();
  }

  /** Once the survivor leads a cluster of its own, starting it again is an ordinary restart. */
  private Optional<FenceRule> ofStart(Decision decision) {
    return rebuild(decision.next())
        .filter(one -> !one.abandoned() && !one.served())
        .flatMap(Incident::plan)
        .map(plan -> Recipient.of(plan).name())
        .filter(
            survivor -> seen.etcd().status(survivor).filter(MemberStatus::leadsItself).isEmpty())
        .map(any -> FenceRule.NEW_DIRECTORY);
  }

  private Optional<FenceRule> ofPointing(Decision decision) {
    Action.WriteInitialCluster write = (Action.WriteInitialCluster) decision.action();
    Optional<Incident> rebuild = rebuild(decision.next());
    Optional<String> made = rebuild.flatMap(Incident::newDirectory);
    boolean from = made.equals(write.seen().flatMap(InitialCluster::directory));
    boolean to = made.equals(write.content().directory());
    if (made.isEmpty() || from == to) {
      return Optional.empty();
    }
    if (rebuild.filter(Incident::hasLostDirectory).isPresent()) {
      return Optional.of(to ? FenceRule.NEW_DIRECTORY : FenceRule.FORMER_DATA);
    }
    // This act is the point of no return, even if the step forgets to record that.
    return to && rebuild.flatMap(Incident::noReturnAt).isEmpty()
        ? Optional.of(FenceRule.NO_RETURN)
        : Optional.empty();
  }

  private Processes withoutSurvivor(RecoveryRecord next) {
    Processes all = processes(next);
    return rebuild(next)
        .flatMap(Incident::plan)
        .flatMap(plan -> new PlannedData(plan).survivor())
        .map(survivor -> all.except(survivor.name()))
        .orElse(all);
  }

  private Processes processes(RecoveryRecord record) {
    return Processes.of(seen, assessment, record, policy);
  }

  private static Optional<Incident> rebuild(RecoveryRecord record) {
    return record.incident().filter(incident -> incident.phase() == Phase.REBUILDING);
  }
}
