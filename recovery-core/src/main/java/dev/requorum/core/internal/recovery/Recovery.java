package dev.requorum.core.internal.recovery;

import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.LastCheck;
import dev.requorum.core.internal.growth.Growth;
import dev.requorum.core.internal.growth.HashChecks;
import dev.requorum.core.internal.growth.NewClaims;
import dev.requorum.core.internal.growth.PodRestart;
import dev.requorum.core.internal.growth.Rollout;
import dev.requorum.core.internal.growth.SilentPods;
import dev.requorum.core.internal.growth.StoppedVoters;
import dev.requorum.core.internal.growth.UnstartedPod;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.LastKnownUpdate;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.internal.plan.RestorePlan;
import dev.requorum.core.internal.plan.SurvivorChoice;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.internal.rebuild.Rebuild;
import dev.requorum.core.internal.rebuild.Rehearsals;
import dev.requorum.core.internal.rebuild.ReturnedDirectory;
import dev.requorum.core.pace.RebuildQueue;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides from one observation and the record: the membership of a healthy cluster, and the phases
 * of a recovery. Every transition between phases is here:
 *
 * <pre>
 * (none) ─ loss seen ─&gt; DETECTING ─ window over, plan clear ─&gt; REBUILDING ─&gt; SCALING_OUT ─&gt; COMPLETED
 *            forgotten &lt;─ quorum back ─┘        called off, abandoned ─┘            └─ lost again: a new incident
 * </pre>
 *
 * A restore that a human has approved ({@link RestorePlan}) begins at REBUILDING. Calling off and
 * abandoning are decided by {@link Rebuild}. If the only member is lost, a new incident begins only
 * if there is a backup ({@link #isRecoverable}). A pure function of its arguments.
 */
public final class Recovery {

  private final Observation seen;
  private final Assessment assessment;
  private final RecoveryPolicy policy;
  private final SurvivorHealth health;
  private final Situation now;

  public Recovery(
      Observation seen, RecoveryRecord stored, RecoveryPolicy policy, SurvivorHealth health) {
    this(seen, QuorumAssessor.assess(seen, stored.lastKnown()), stored, policy, health);
  }

  /** For a caller that has assessed this observation already. */
  public Recovery(
      Observation seen,
      Assessment assessment,
      RecoveryRecord stored,
      RecoveryPolicy policy,
      SurvivorHealth health) {
    this.seen = seen;
    this.assessment = assessment;
    this.policy = policy;
    this.health = health;
    LastKnown known = LastKnownUpdate.withoutEnded(seen, stored.lastKnown(), policy);
    RecoveryRecord record =
        Incidents.acknowledge(stored, seen.goal().acknowledgedIncident(), seen.at())
            .withLastKnown(LastKnownUpdate.withNodes(seen, known));
    this.now =
        new Situation(
            seen,
            assessment,
            withSpentChoice(new HashChecks(seen, assessment, record).noted()),
            policy);
  }

  /**
   * A choice of the survivor that is still there, or is made too early, is not for the next loss.
   */
  private RecoveryRecord withSpentChoice(RecoveryRecord record) {
    Optional<Integer> choice = seen.goal().recovery().survivor();
    boolean spent = assessment.verdict() == Verdict.QUORATE || record.spentChoice().equals(choice);
    return record.withSpentChoice(choice.filter(any -> spent));
  }

  public Observation seen() {
    return seen;
  }

  public Assessment assessment() {
    return assessment;
  }

  public Decision decide() {
    return decide(Rehearsals.none());
  }

  public Decision decide(Rehearsals rehearsals) {
    Decision decision =
        switch (now.record().incident().map(Incident::phase).orElse(Phase.COMPLETED)) {
          case DETECTING -> ReturnedDirectory.reopen(now).orElseGet(this::detecting);
          case REBUILDING -> Rebuild.next(now, health, rehearsals);
          case SCALING_OUT -> scalingOut();
          case COMPLETED -> withoutIncident();
        };
    boolean rebuilds = Incidents.rebuilding(decision.next()).isPresent();
    return checked(
        decision.action() instanceof Action.None && !rebuilds ? meanwhile(decision) : decision);
  }

  private Decision checked(Decision decision) {
    return new LastCheck(seen, assessment, now.record(), policy)
        .objection(decision)
        .map(now::decide)
        .orElse(decision);
  }

  /** Decides for a rebuild whose members are stopped, and which waits behind so many others. */
  public Decision decideWithoutPlace(int ahead) {
    Reason reason = Reason.WAITING_FOR_OTHER_REBUILDS;
    String message =
        "Waiting for the rebuilds of other clusters. This cluster is number %d in the queue"
            .formatted(ahead + 1);
    return now.noting(draft -> draft.saying(reason, message))
        .decide(hold(reason, message), RebuildQueue.ASK_AGAIN);
  }

  private Decision withoutIncident() {
    if (assessment.verdict() == Verdict.QUORATE) {
      return RestorePlan.due(now).map(this::restore).orElseGet(this::tend);
    }
    if (!now.known().bootstrapped()) {
      return now.decide(hold(Reason.NEVER_BOOTSTRAPPED, neverBootstrapped()));
    }
    if (assessment.verdict() == Verdict.LOST) {
      return isRecoverable()
          ? now.detect(policy.incidentInterval())
          : now.decide(new MissingOnlyVoter(now).withoutIncident());
    }
    if (QuorumRule.majorityUp(assessment.voters().stream().map(Voter::canVote).toList())) {
      return now.decide(hold(Reason.QUORUM_UNDETERMINED, assessment.why()));
    }
    return now.decide(undetermined().blockedIf(!assessment.missing(Missing.UNREACHABLE).isEmpty()));
  }

  private String neverBootstrapped() {
    return seen.workload().told().filter(InitialCluster::isSealed).isPresent()
        ? "Waiting for a quorum on the volumes of a former cluster: " + assessment.why()
        : "Waiting until all members are healthy for the first time: " + assessment.why();
  }

  /**
   * A single voter is recovered only from a backup, from its database if its WAL is damaged, or if
   * it waits for the vote of a learner that is gone or damaged, or of a voter that was added by
   * hand.
   */
  private boolean isRecoverable() {
    return assessment.voters().size() > 1
        || LastBackup.isThere(now)
        || SurvivorChoice.choose(now).isPresent();
  }

  /** The approval takes the place of a loss, and of its grace period. */
  private Decision restore(RestorePlan approved) {
    RecoveryPlan plan = approved.plan();
    RecoveryRecord opened = now.with(approved.now().record()).withNewIncident().record();
    return now.with(opened.withOneMoreAttempt())
        .noting(draft -> draft.planning(Optional.of(plan)))
        .enter(Phase.REBUILDING, Reason.RESTORE_STARTED, Words.goesBack(plan));
  }

  /** Brings a healthy cluster to what was asked for, and rolls out its pod template. */
  private Decision tend() {
    Situation next = withMembersOfNow();
    return Growth.next(seen, assessment, next.record(), policy)
        .or(() -> NewClaims.next(seen, assessment))
        .or(() -> Rollout.next(seen, assessment))
        .map(step -> before(step, next).decide(step))
        .orElseGet(() -> next.decide(hold(Reason.AS_DESIRED, asDesired()), policy.calmInterval()));
  }

  private Situation before(NextStep step, Situation next) {
    return next.with(Growth.noting(step, next.record(), seen.at()));
  }

  private String asDesired() {
    int size = seen.goal().size();
    return (size == 1 ? "1 member" : size + " members") + ", as the manifest asks";
  }

  private Situation withMembersOfNow() {
    Duration interval = policy.lastKnownInterval();
    RecoveryRecord owing = new HashChecks(seen, assessment, now.record()).owing();
    return now.with(owing).knowing(LastKnownUpdate.after(seen, assessment, now.known(), interval));
  }

  private Decision detecting() {
    if (assessment.verdict() == Verdict.QUORATE) {
      return now.forget("The quorum is back, and nothing was changed");
    }
    GraceWindow window = GraceWindow.after(now);
    LossEvidence evidence =
        now.lookGap()
            .closedIn(
                Incidents.evidenceAfter(
                    now.incident().evidence(), assessment, window.observed(), seen.at()));
    Situation next = now.noting(draft -> draft.withEvidence(evidence).planning(Optional.empty()));
    Optional<NextStep> doubt = doubtAboutLoss(window);
    if (doubt.isPresent()) {
      Duration age = Duration.between(now.incident().detectedAt(), seen.at());
      return next.within(doubt.get().blockedIf(age.compareTo(policy.gracePeriod()) > 0));
    }
    if (!window.isOver()) {
      return next.within(window.waiting(now), window.left());
    }
    return window.waitingForDisks(now).map(next::within).orElseGet(() -> plan(next));
  }

  private Optional<NextStep> doubtAboutLoss(GraceWindow window) {
    if (assessment.verdict() == Verdict.UNDETERMINED
        || (GraceWindow.isPaused(assessment) && !window.isOver())) {
      return Optional.of(undetermined());
    }
    List<String> terminating = now.unseenMajority().terminating();
    String why =
        "a container still runs although its pod is being deleted. Find out why it does not end";
    return terminating.isEmpty()
        ? window.waitingForPods(now)
        : Optional.of(
            hold(Reason.MEMBER_UNREACHABLE, Plan.mayBeAlive(Messages.names(terminating), why)));
  }

  /** Waits while the quorum is uncertain: a voter may be alive, or there is no leader. */
  private NextStep undetermined() {
    List<Voter> unreachable = assessment.missing(Missing.UNREACHABLE);
    return unreachable.isEmpty()
        ? hold(Reason.QUORUM_UNDETERMINED, assessment.why())
        : hold(
            Reason.MEMBER_UNREACHABLE, Plan.mayBeAlive(unreachable, seen.workload(), now.known()));
  }

  /** Commits to a rebuild: the attempt is counted, and nothing is done before that is stored. */
  private Decision plan(Situation observed) {
    Plan plan = Plan.of(now);
    Situation next = observed.noting(draft -> draft.planning(plan.plan()));
    if (plan.hold().isPresent()) {
      return next.within(plan.hold().get());
    }
    return next.with(next.record().withOneMoreAttempt())
        .enter(Phase.REBUILDING, Reason.RECOVERY_STARTED, Words.plan(plan.plan().orElseThrow()));
  }

  private Decision scalingOut() {
    if (assessment.verdict() == Verdict.LOST) {
      return isRecoverable()
          ? now.detect(policy.incidentInterval())
          : now.within(new MissingOnlyVoter(now).duringScaleOut());
    }
    Situation next = withMembersOfNow();
    Optional<NextStep> step = Growth.next(seen, assessment, next.record(), policy);
    if (step.isEmpty()) {
      String message = "All members are back: " + asDesired();
      return next.enter(Phase.COMPLETED, Reason.RECOVERY_COMPLETED, message);
    }
    Situation noted = before(step.get(), next);
    // Each new voter is progress, and restarts the timer of the phase.
    return next.known().voters().size() > now.known().voters().size()
        ? noted.noting(draft -> draft.entering(Phase.SCALING_OUT, seen.at())).within(step.get())
        : noted.within(step.get());
  }

  /**
   * Replaces a wait with a useful action or message, keeping the record and its announcements. A
   * member that only restarts needs no human attention.
   */
  private Decision meanwhile(Decision wait) {
    LastKnown known = wait.next().lastKnown();
    Optional<NextStep> act =
        StoppedVoters.runLastKnown(seen, known)
            .or(() -> UnstartedPod.makeAnew(seen, known))
            .or(
                () ->
                    wait.next().ongoing().isPresent()
                        ? Optional.empty()
                        : new SilentPods(seen, known).restartOutdated());
    if (act.isPresent()) {
      return act.get().decided(wait.next(), Situation.AT_ONCE, wait.announcements());
    }
    Optional<NextStep> lockedOut = new SilentPods(seen, known).lockedOut();
    if (lockedOut.isPresent()) {
      return lockedOut.get().decided(wait.next(), wait.recheckAfter(), wait.announcements());
    }
    if (wait.next().ongoing().isPresent() || !known.bootstrapped()) {
      return wait;
    }
    return PodRestart.awaited(seen, assessment)
        .map(step -> step.decided(wait.next(), wait.recheckAfter(), wait.announcements()))
        .orElse(wait);
  }
}
