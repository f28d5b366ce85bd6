package dev.requorum.core.engine;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.internal.Endpoints;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Announcements;
import dev.requorum.core.internal.growth.HashChecks;
import dev.requorum.core.internal.growth.TemplateChange;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.incident.WorkloadQueries;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.internal.rebuild.Rehearsals;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.pace.LearnerQueue;
import dev.requorum.core.pace.RebuildQueue;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import dev.requorum.ports.record.UnreadableRecord;
import dev.requorum.ports.record.UptimeClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Runs the turns of a cluster: observe, decide, record, act, announce.
 *
 * <p>Guaranteed: a decision's record is stored before its action is carried out, so another process
 * can continue whenever this one dies; an action is carried out at most once in a turn; a failed
 * action changes nothing in the record. Not guaranteed: that two processes do not turn for one
 * cluster at once. They may; the record's optimistic locking and the ports' own preconditions keep
 * that harmless, and leader election keeps it rare.
 *
 * <p>Keeps nothing between turns and starts no thread; one instance serves any number of clusters.
 */
public final class RecoveryEngine {

  private final Ports ports;
  private final Effects effects;
  private final Readers readers;
  private final Precautions precautions;
  private final PodHistory history;
  private final TurnListener listener;
  private final SurvivorHealth health;

  public RecoveryEngine(Ports ports, TurnListener listener) {
    this(ports, listener, SurvivorHealth.leadsItself());
  }

  public RecoveryEngine(Ports ports, TurnListener listener, SurvivorHealth health) {
    this.ports = ports;
    this.effects = new Effects(ports);
    this.readers = new Readers(ports.disks());
    this.precautions = new Precautions(ports.workload());
    this.history = new PodHistory(ports);
    this.listener = listener;
    this.health = health;
  }

  /**
   * One turn for one cluster.
   *
   * @return empty if another process stored a record meanwhile: nothing was done, observe again
   * @throws PortFailure if the record cannot be read or stored: nothing was done
   */
  public Optional<Turn> turn(ClusterGoal goal, RecoveryPolicy policy) {
    return turn(goal, policy, ports.records().load(goal.cluster()));
  }

  /**
   * Runs one turn for a caller that has just loaded the record.
   *
   * @return as {@link #turn(ClusterGoal, RecoveryPolicy)}
   * @throws PortFailure if the record cannot be stored: nothing was done
   */
  public Optional<Turn> turn(ClusterGoal goal, RecoveryPolicy policy, Versioned stored) {
    return turn(observe(goal, stored.record(), policy), stored, policy);
  }

  /**
   * The turn that follows at once. It takes no new look if the last act wrote only what no other
   * process changes, because then the effect of that act is known. After it promoted a member it
   * asks only the members. A member is removed, or a volume discarded, only on a new look.
   *
   * @return as {@link #turn(ClusterGoal, RecoveryPolicy)}
   * @throws PortFailure as {@link #turn(ClusterGoal, RecoveryPolicy)}
   */
  public Optional<Turn> next(Turn last, RecoveryPolicy policy) {
    Observation seen = last.observation();
    Versioned stored = ports.records().load(seen.goal().cluster());
    if (last.trouble().isPresent() || !stored.record().equals(last.record())) {
      return turn(seen.goal(), policy, stored);
    }
    Observation next =
        afterAct(last, policy)
            .filter(look -> !destroys(look, stored.record(), policy))
            .orElseGet(() -> observe(seen.goal(), stored.record(), policy));
    return turn(next, stored, policy);
  }

  private Optional<Observation> afterAct(Turn last, RecoveryPolicy policy) {
    Observation seen = last.observation();
    Action done = last.decision().action();
    if (done instanceof Action.Promote) {
      EtcdView etcd = probe(seen.goal().cluster(), seen.workload(), policy);
      return Optional.of(timed(seen.with(ports.clock().instant(), etcd)));
    }
    return seen.after(done);
  }

  private boolean destroys(Observation look, RecoveryRecord record, RecoveryPolicy policy) {
    if (Incidents.rebuilding(record).isPresent()) {
      return false;
    }
    Action action = new Recovery(look, record, policy, health).decide().action();
    return action instanceof Action.Remove || action instanceof Action.DiscardVolume;
  }

  Optional<Turn> turn(Observation look, Versioned stored, RecoveryPolicy policy) {
    return turn(look, stored, policy, new Basis(stored.record(), Rehearsals.none()));
  }

  /** The record on which a turn decides, and the orders whose pods it has failed to create. */
  private record Basis(RecoveryRecord record, Rehearsals refused) {
    Basis refusing(RestoreOrder order, Turn.Trouble refusal) {
      return new Basis(record, refused.with(order, Fact.known(Optional.of(refusal.message()))));
    }
  }

  private Optional<Turn> turn(
      Observation look, Versioned stored, RecoveryPolicy policy, Basis basis) {
    ClusterRef cluster = look.goal().cluster();
    RecoveryRecord before = stored.record();
    RecoveryRecord record = basis.record();
    Assessment assessment = QuorumAssessor.assess(look, record.lastKnown());
    Observation safe = precautions.keepVolumes(look, record);
    Observation followed = history.addedTo(new Situation(safe, assessment, record, policy));
    Observation seen = withRemains(withEvidence(followed, assessment, record), assessment, record);
    Recovery recovery = new Recovery(seen, assessment, record, policy, health);
    Decision decision = inOrder(recovery, before);
    if (needsNewPods(before, decision)) {
      Observation rehearsed = seen.rehearsed(rehearse(seen, decision));
      recovery = new Recovery(withLog(rehearsed, decision), assessment, record, policy, health);
      decision = decideRehearsing(recovery, basis.refused());
    }
    listener.decided(seen, before, decision);
    if (!decision.next().equals(before)
        && ports.records().store(cluster, decision.next(), stored.version()).isEmpty()) {
      return Optional.empty();
    }
    if (isOvertaken(cluster, before, decision)) {
      return Optional.empty();
    }
    history.recorded(seen, decision.next());
    listener.recorded(seen, before, decision);
    Effects.Result result = effects.act(seen, recovery.assessment(), decision.action());
    listener.acted(seen, before, decision);
    precautions.retryPods(seen, decision);
    if (decision.action() instanceof Action.Restore restore
        && result.refusedByServer()
        && !basis.refused().has(restore.order())) {
      // The rehearsal was wrong, or the adapter has none.
      Basis corrected = basis.refusing(restore.order(), result.trouble().orElseThrow());
      Versioned now = ports.records().load(cluster);
      return now.record().equals(decision.next())
          ? turn(seen, now, policy, corrected)
          : Optional.empty();
    }
    Optional<Turn.Trouble> trouble = result.trouble();
    Optional<Turn.Trouble> unannounced =
        effects.announce(cluster, Announcements.ofTurn(seen, decision, trouble.isEmpty()));
    Optional<Turn.Trouble> any = trouble.or(() -> unannounced);
    // etcd refuses what comes seconds too early, such as the next member after a promotion.
    Duration recheck =
        any.map(one -> policy.incidentInterval().dividedBy(one.refused() ? 2 : 1))
            .orElse(decision.recheckAfter());
    return Optional.of(new Turn(seen, recovery.assessment(), decision, any, recheck));
  }

  /** Decides, and lets a new directory or a learner wait if other clusters go first. */
  private Decision inOrder(Recovery recovery, RecoveryRecord before) {
    Decision decision = recovery.decide();
    ClusterRef cluster = recovery.seen().goal().cluster();
    if (decision.action() instanceof Action.AddLearner) {
      boolean may = ports.rebuildPlaces().map(all -> all.mayAddLearner(cluster)).orElse(true);
      return may ? decision : LearnerQueue.postponed(decision);
    }
    if (!RebuildQueue.needsPlace(before, decision)) {
      return decision;
    }
    Instant lostAt = decision.next().incident().orElseThrow().detectedAt();
    OptionalInt ahead =
        ports.rebuildPlaces().map(all -> all.take(cluster, lostAt)).orElse(OptionalInt.empty());
    return ahead.isPresent() ? recovery.decideWithoutPlace(ahead.getAsInt()) : decision;
  }

  /**
   * Whether an act that stores no record was decided on one that has been replaced. A process that
   * hung after it loaded the record would otherwise combine that with a much later look.
   */
  private boolean isOvertaken(ClusterRef cluster, RecoveryRecord before, Decision decision) {
    return decision.next().equals(before)
        && !(decision.action() instanceof Action.None)
        && !ports.records().load(cluster).record().equals(before);
  }

  /** Has disks read and voters compared, as far as that is due. Both take longer than a turn. */
  private Observation withEvidence(Observation look, Assessment assessment, RecoveryRecord record) {
    boolean compares = new HashChecks(look, assessment, record).isDue();
    return readers
        .update(look, record, assessment)
        .withHashes(
            compares ? ports.probe().hashes(Effects.asked(look, assessment)) : Optional.empty());
  }

  /**
   * Whether it begins a rebuild, or an act of one after which members can only run in new pods.
   * After the point of no return, only stopping the survivor can still wait.
   */
  private static boolean needsNewPods(RecoveryRecord before, Decision decision) {
    Optional<Incident> rebuild = Incidents.rebuilding(decision.next());
    if (rebuild.isEmpty()) {
      return false;
    }
    Action action = decision.action();
    if (rebuild.get().noReturnAt().isPresent() || rebuild.get().abandoned()) {
      return action instanceof Action.Resize resize && resize.window().replicas() == 0;
    }
    boolean begins = Incidents.rebuilding(before).isEmpty();
    return begins || action instanceof Action.Resize || action instanceof Action.Restore;
  }

  /** Decides again until it orders no pod that was not rehearsed. A try has at most six orders. */
  private Decision decideRehearsing(Recovery recovery, Rehearsals known) {
    ClusterRef cluster = recovery.seen().goal().cluster();
    Rehearsals answers = known;
    Decision decision = recovery.decide(answers);
    while (decision.action() instanceof Action.Restore restore && !answers.has(restore.order())) {
      RestoreOrder order = restore.order();
      answers = answers.with(order, ports.restoration().rehearseRestore(cluster, order));
      decision = recovery.decide(answers);
    }
    return decision;
  }

  private Observation withLog(Observation seen, Decision decision) {
    return decision.action() instanceof Action.Restore
        ? seen.withLog(ports.restoration().log(seen.goal().cluster()))
        : seen;
  }

  /**
   * A survivor that serves no clients, or only as a learner, cannot be asked what its etcd lets the
   * operator do.
   */
  private Fact<Optional<String>> rehearse(Observation seen, Decision decision) {
    RecoveryPlan plan = decision.next().incident().flatMap(Incident::plan).orElseThrow();
    return seen.etcd()
        .answer(plan.survivor().name())
        .filter(answer -> answer.status().value().filter(own -> !own.learner()).isPresent())
        .map(answer -> ports.membership().denial(answer.endpoint()))
        .filter(denial -> !denial.equals(Fact.known(Optional.empty())))
        .orElseGet(() -> ports.restoration().rehearse(seen.goal().cluster(), plan.strategy()));
  }

  /**
   * Whether a new pod template with another version or other options of etcd has to wait, as the
   * quorum is lost. It takes a look, and does nothing.
   */
  public boolean holdsTemplate(ClusterGoal goal, RecoveryPolicy policy, RecoveryRecord record) {
    Observation seen = observe(goal, record, policy);
    return TemplateChange.waits(seen, QuorumAssessor.assess(seen, record.lastKnown()));
  }

  /**
   * Looks at a cluster whose record cannot be read, to report its state. It stores nothing, does
   * nothing and announces nothing.
   */
  public Turn look(ClusterGoal goal, RecoveryPolicy policy, UnreadableRecord why) {
    RecoveryRecord none = RecoveryRecord.empty();
    Observation seen = observe(goal, none, policy);
    return standBy(seen, none, NextStep.block(Reason.RECORD_UNREADABLE, why.getMessage()), policy);
  }

  /**
   * Looks at a cluster that its owner has paused, and says what a turn would do. It stores nothing,
   * does nothing and announces nothing.
   */
  public Turn paused(ClusterGoal goal, RecoveryPolicy policy, RecoveryRecord record) {
    Observation look = observe(goal, record, policy);
    Assessment assessment = QuorumAssessor.assess(look, record.lastKnown());
    Observation seen = withRemains(look, assessment, record);
    Decision otherwise = new Recovery(seen, assessment, record, policy, health).decide();
    boolean needed = otherwise.blocked() || otherwise.next().ongoing().isPresent();
    String message = Messages.paused(otherwise.message());
    return standBy(seen, record, NextStep.hold(Reason.PAUSED, message).blockedIf(needed), policy);
  }

  private Turn standBy(
      Observation seen, RecoveryRecord record, NextStep why, RecoveryPolicy policy) {
    Decision decision = why.decided(record, policy.calmInterval(), List.of());
    listener.decided(seen, record, decision);
    Assessment assessment = QuorumAssessor.assess(seen, record.lastKnown());
    return new Turn(seen, assessment, decision, Optional.empty(), decision.recheckAfter());
  }

  /**
   * Asks the members of a calm cluster again, and takes all else from an earlier turn. It stores
   * nothing, does nothing and announces nothing.
   *
   * @param calm the last turn or glance. No object of the cluster has changed since, as far as the
   *     caller knows
   * @return what a turn would have returned, with the current revisions in its record; empty if the
   *     cluster may not be calm any more: take a turn
   */
  public Optional<Turn> glance(Turn calm, RecoveryPolicy policy) {
    EtcdView etcd = ports.probe().probeAgain(calm.observation().etcd(), policy.probeLimits());
    Observation seen = timed(calm.observation().with(ports.clock().instant(), etcd));
    Recovery recovery = new Recovery(seen, calm.record(), policy, health);
    Decision decision = recovery.decide();
    Turn now =
        new Turn(seen, recovery.assessment(), decision, Optional.empty(), decision.recheckAfter());
    boolean compares = new HashChecks(seen, now.assessment(), now.record()).isDue();
    if (compares || !now.isCalm() || !now.onlyAdvances(calm.record())) {
      return Optional.empty();
    }
    listener.decided(seen, calm.record(), decision);
    return Optional.of(now);
  }

  /** New members serve as the StatefulSet says, whatever a manifest that is refused asks for. */
  private Observation observe(ClusterGoal asked, RecoveryRecord record, RecoveryPolicy policy) {
    WorkloadView workload = ports.workload().observe(asked.cluster(), WorkloadQueries.of(record));
    Optional<StatefulSetView> set = workload.statefulSet().value().flatMap(found -> found);
    ClusterGoal goal = set.map(found -> asked.with(found.serving().scheme())).orElse(asked);
    EtcdView etcd = probe(goal.cluster(), workload, policy);
    Fact<Optional<RestoreView>> restore =
        Incidents.rebuilding(record).isPresent()
            ? ports.restoration().find(goal.cluster())
            : Fact.unknown("not looked for");
    return readers.find(
        timed(new Observation(ports.clock().instant(), goal, workload, etcd, restore)), record);
  }

  private Observation timed(Observation look) {
    return look.withUptime(ports.uptimeClock().map(UptimeClock::now));
  }

  /** Looks for what is left of the cluster only if no member has its data. */
  private Observation withRemains(Observation look, Assessment assessment, RecoveryRecord record) {
    return new MemberDisks(look, record).noneHasData(assessment)
        ? look.with(ports.restoration().remains(look.goal().cluster()))
        : look;
  }

  private EtcdView probe(ClusterRef cluster, WorkloadView workload, RecoveryPolicy policy) {
    return ports.probe().probe(Endpoints.of(cluster, workload), policy.probeLimits());
  }
}
