package dev.requorum.core.internal.recovery;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.growth.Growth;
import dev.requorum.core.internal.growth.PodRestart;
import dev.requorum.core.internal.growth.Rollout;
import dev.requorum.core.internal.growth.StoppedVoters;
import dev.requorum.core.internal.growth.UnstartedPod;
import dev.requorum.core.internal.incident.Decisions;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.LastKnownUpdate;
import dev.requorum.core.internal.plan.FresherVolumes;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.internal.rebuild.Rebuild;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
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
 * Calling off and abandoning are decided by {@link Rebuild}. If the only member is lost, a new
 * incident begins only if there is a backup. A pure function of its arguments.
 */
public final class Recovery {

  private final Observation seen;
  private final Assessment assessment;
  private final RecoveryRecord record;
  private final RecoveryPolicy policy;
  private final SurvivorHealth health;
  private final Decisions decisions;

  /**
   * @param recorded the record as it is stored
   * @param health when a rebuilt survivor is good enough
   */
  public Recovery(
      Observation seen, RecoveryRecord recorded, RecoveryPolicy policy, SurvivorHealth health) {
    this.seen = seen;
    this.assessment = QuorumAssessor.assess(seen, recorded.lastKnown());
    this.record =
        Incidents.acknowledge(recorded, seen.goal().acknowledgedIncident(), seen.at())
            .withLastKnown(LastKnownUpdate.withNodes(seen, recorded.lastKnown()));
    this.policy = policy;
    this.health = health;
    this.decisions = new Decisions(seen.at(), record, policy);
  }

  /** The verdict on the observation. */
  public Assessment assessment() {
    return assessment;
  }

  public Decision decide() {
    Decision decision = record.ongoing().map(this::inPhase).orElseGet(this::withoutIncident);
    boolean rebuilds =
        decision.next().ongoing().filter(one -> one.phase() == Phase.REBUILDING).isPresent();
    return decision.action() instanceof Action.None && !rebuilds ? meanwhile(decision) : decision;
  }

  private Decision inPhase(Incident incident) {
    return switch (incident.phase()) {
      case DETECTING -> detecting(incident);
      case REBUILDING -> Rebuild.next(seen, assessment, record, policy, health);
      case SCALING_OUT -> scalingOut(incident);
      case COMPLETED -> withoutIncident();
    };
  }

  private Decision withoutIncident() {
    if (assessment.verdict() == Verdict.QUORATE) {
      return tend();
    }
    if (!record.lastKnown().bootstrapped()) {
      return decisions.idle(NextStep.hold(Reason.NEVER_BOOTSTRAPPED, neverBootstrapped()));
    }
    if (assessment.verdict() == Verdict.LOST) {
      return isRecoverable() ? detect() : onlyMember();
    }
    boolean majorityUp =
        QuorumRule.majorityUp(assessment.voters().stream().map(Voter::canVote).toList());
    return decisions.idle(
        majorityUp
            ? NextStep.hold(Reason.QUORUM_UNDETERMINED, assessment.why())
            : undetermined().blockedIf(!assessment.missing(Missing.UNREACHABLE).isEmpty()));
  }

  private String neverBootstrapped() {
    return seen.workload().told().filter(InitialCluster::isSealed).isPresent()
        ? "Waiting for all members, over the volumes of a former cluster. Bring back those that are missing, or delete the %s and its claims if none has data"
            .formatted(seen.goal().vocabulary().kind())
        : "Waiting until all members are healthy for the first time: " + assessment.why();
  }

  /** A single member can be recovered only from a backup. */
  private boolean isRecoverable() {
    return assessment.voters().size() > 1 || LastBackup.isThere(seen, assessment);
  }

  /** No other member has its data, so there is nothing to recover from. */
  private Decision onlyMember() {
    Voter member = assessment.voters().get(0);
    return decisions.idle(
        NextStep.block(
            Reason.SINGLE_MEMBER,
            member.isMissing(Missing.GONE)
                ? "%s, the only member, lost its data: %s. Restore it from a backup"
                    .formatted(member.name(), member.detail())
                : "%s, the only member, does not run, but has its data: %s. Correct what keeps it from starting"
                    .formatted(member.name(), member.detail())));
  }

  private Decision detect() {
    return decisions.detect(assessment, policy.incidentInterval());
  }

  /** Brings a healthy cluster to what was asked for, and rolls out its pod template. */
  private Decision tend() {
    RecoveryRecord next = record.withLastKnown(lastKnown());
    Optional<NextStep> step = growth(next).or(() -> Rollout.next(seen, assessment));
    return step.isPresent()
        ? decisions.decision(next, step.get(), decisions.pace(step.get()))
        : decisions.decision(
            next, NextStep.hold(Reason.AS_DESIRED, asDesired()), policy.calmInterval());
  }

  private String asDesired() {
    int size = seen.goal().size();
    return (size == 1 ? "1 member" : size + " members") + ", as the manifest asks";
  }

  private LastKnown lastKnown() {
    return LastKnownUpdate.after(seen, assessment, record.lastKnown(), policy.lastKnownInterval());
  }

  private Optional<NextStep> growth(RecoveryRecord next) {
    return Growth.next(seen, assessment, next, policy.downGracePeriod());
  }

  private Decision detecting(Incident incident) {
    if (assessment.verdict() == Verdict.QUORATE) {
      return decisions.forget(incident, "The quorum is back, and nothing was changed");
    }
    GraceWindow window = GraceWindow.after(incident.evidence(), seen, assessment, policy);
    Incident observed =
        IncidentDraft.of(incident)
            .withEvidence(
                Incidents.evidence(
                    assessment, window.observed(), seen.at(), incident.evidence().raftIndex()))
            .planning(Optional.empty())
            .build();
    if (assessment.verdict() == Verdict.UNDETERMINED) {
      Duration age = Duration.between(incident.detectedAt(), seen.at());
      boolean overdue = age.compareTo(policy.gracePeriod()) > 0;
      return decisions.within(observed, undetermined().blockedIf(overdue));
    }
    return window.isOver()
        ? plan(observed)
        : decisions.within(observed, waiting(window), window.left());
  }

  /** Waits while the quorum is uncertain: a voter may be alive, or there is no leader. */
  private NextStep undetermined() {
    List<Voter> unreachable = assessment.missing(Missing.UNREACHABLE);
    return unreachable.isEmpty()
        ? NextStep.hold(Reason.QUORUM_UNDETERMINED, assessment.why())
        : NextStep.hold(
            Reason.MEMBER_UNREACHABLE,
            Plan.mayBeAlive(unreachable, seen.workload(), record.lastKnown()));
  }

  private NextStep waiting(GraceWindow window) {
    List<PassedOver> later = FresherVolumes.ofAny(seen, assessment, record.lastKnown());
    if (later.isEmpty()) {
      return NextStep.hold(
          Reason.WAITING_GRACE_PERIOD,
          "The quorum has been lost for %d of %d s: %s"
              .formatted(
                  window.observed().toSeconds(), window.length().toSeconds(), assessment.why()));
    }
    boolean runs = assessment.voter(later.get(0).id()).filter(Voter::awaitsLeader).isPresent();
    return NextStep.hold(
        Reason.FRESHER_VOLUME,
        "Waiting until %s for %s, which has later writes than the members that answer. %s"
            .formatted(
                seen.at().plus(window.left()).truncatedTo(ChronoUnit.SECONDS),
                Words.atRevisions(later),
                runs ? "Start other members until a majority runs" : "Start its pod to keep them"));
  }

  /** Commits to a rebuild: the attempt is counted, and nothing is done before that is stored. */
  private Decision plan(Incident incident) {
    Plan plan = Plan.of(seen, assessment, record, policy);
    if (plan.hold().isPresent()) {
      return decisions.within(
          IncidentDraft.of(incident).planning(plan.plan()).build(), plan.hold().get());
    }
    Incident committed =
        IncidentDraft.of(incident)
            .committedTo(plan.plan().orElseThrow(), seen.at())
            .saying(Reason.RECOVERY_STARTED, Words.plan(plan.plan().orElseThrow()))
            .build();
    return decisions.told(
        record.withOneMoreAttempt().withIncident(Optional.of(committed)), Decisions.AT_ONCE);
  }

  private Decision scalingOut(Incident incident) {
    if (assessment.verdict() == Verdict.LOST) {
      return isRecoverable() ? detect() : survivorMissing(incident);
    }
    LastKnown known = lastKnown();
    RecoveryRecord next = record.withLastKnown(known);
    Optional<NextStep> step = growth(next);
    Decisions after = new Decisions(seen.at(), next, policy);
    if (step.isPresent()) {
      return after.within(sinceLastVoter(incident, known), step.get());
    }
    Incident completed =
        IncidentDraft.of(incident)
            .entering(Phase.COMPLETED, seen.at())
            .saying(Reason.RECOVERY_COMPLETED, "All members are back: " + asDesired())
            .build();
    return after.told(next.withIncident(Optional.of(completed)), Decisions.AT_ONCE);
  }

  /** Restarts the phase's timer with each new voter, because that is progress. */
  private Incident sinceLastVoter(Incident incident, LastKnown now) {
    return now.voters().size() > record.lastKnown().voters().size()
        ? IncidentDraft.of(incident).entering(Phase.SCALING_OUT, seen.at()).build()
        : incident;
  }

  /** The survivor is gone, or restarts, before another member has its data. */
  private Decision survivorMissing(Incident incident) {
    Voter survivor = assessment.missing().get(0);
    String original = incident.dataLoss().flatMap(DataLoss::original).orElse("unknown");
    return decisions.within(
        incident,
        NextStep.hold(
                Reason.SINGLE_MEMBER,
                "The survivor, the only member so far, is missing: %s. Its data from before the rebuild: %s"
                    .formatted(survivor.detail(), original))
            .blockedIf(survivor.isMissing(Missing.GONE)));
  }

  /**
   * Replaces a wait with a useful action or message, keeping the record and its announcements. A
   * member that only restarts needs no human attention.
   */
  private Decision meanwhile(Decision wait) {
    LastKnown known = wait.next().lastKnown();
    boolean calm = wait.next().ongoing().isEmpty() && known.bootstrapped();
    return StoppedVoters.run(seen, known.voters().stream().map(KnownMember::name))
        .or(() -> UnstartedPod.makeAnew(seen, known))
        .or(() -> calm ? PodRestart.awaited(seen, assessment) : Optional.empty())
        .map(
            step ->
                step.decided(
                    wait.next(),
                    step.waits() ? wait.recheckAfter() : Decisions.AT_ONCE,
                    wait.announcements()))
        .orElse(wait);
  }
}
