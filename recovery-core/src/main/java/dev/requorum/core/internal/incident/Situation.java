package dev.requorum.core.internal.incident;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Announcements;
import dev.requorum.core.internal.fence.LookGap;
import dev.requorum.core.internal.fence.Processes;
import dev.requorum.core.internal.fence.UnseenMajority;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.UnusableBackup;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a turn decides on: one observation, the verdict on it, the record and the policy. It makes
 * each decision, with its record as the next one, when to look again, and what to announce.
 */
public record Situation(
    Observation seen, Assessment assessment, RecoveryRecord record, RecoveryPolicy policy) {

  /** The delay after an action or a record update, whose effect should be observed right away. */
  public static final Duration AT_ONCE = Duration.ofMillis(10);

  public WorkloadView workload() {
    return seen.workload();
  }

  /** The StatefulSet, for a caller that has checked that it was read and exists. */
  public StatefulSetView statefulSet() {
    return workload().statefulSet().value().orElseThrow().orElseThrow();
  }

  public LastKnown known() {
    return record.lastKnown();
  }

  public MemberDisks disks() {
    return new MemberDisks(seen, record);
  }

  public Processes processes() {
    return Processes.of(seen, assessment, record, policy);
  }

  public UnseenMajority unseenMajority() {
    return new UnseenMajority(seen, assessment, record, policy);
  }

  public LookGap lookGap() {
    return new LookGap(seen, incident().evidence(), policy);
  }

  /** Whether each voter has lost its volume, or has one that cannot be used. */
  public boolean noneHasData() {
    return disks().noneHasData(assessment);
  }

  /** Whether the member's volume is proven to be gone, or its disk to be damaged. */
  public boolean cannotComeBack(KnownMember member) {
    return MemberVolume.isLost(member.name(), Optional.of(member), workload())
        || disks().isDamaged(member.id());
  }

  /** The name of the member that a human has chosen as the survivor of this loss. */
  public Optional<String> chosenSurvivor() {
    return seen.goal()
        .recovery()
        .survivor()
        .filter(ordinal -> !record.spentChoice().equals(Optional.of(ordinal)))
        .map(seen.goal().cluster()::memberName);
  }

  public Incident incident() {
    return record.incident().orElseThrow();
  }

  public Situation with(RecoveryRecord next) {
    return new Situation(seen, assessment, next, policy);
  }

  public Situation knowing(LastKnown next) {
    return with(record.withLastKnown(next));
  }

  /** Records the membership that a rebuild has made, and the other members as removed. */
  public Situation rebuiltTo(LastKnown next) {
    return knowing(LastKnownUpdate.following(known(), next, seen));
  }

  /** Returns a copy with a change to the incident that is stored before anything else is done. */
  public Situation noting(UnaryOperator<IncidentDraft> change) {
    Incident next = change.apply(IncidentDraft.of(incident())).build();
    return with(record.withIncident(Optional.of(next)));
  }

  /** Acts or waits without an incident. */
  public Decision decide(NextStep step) {
    return decide(step, pace(step));
  }

  public Decision decide(NextStep step, Duration recheckAfter) {
    List<Announcement> news = Announcements.of(record, seen.at(), policy.announcementAge());
    if (step.blocked()) {
      record.ongoing().ifPresent(one -> news.add(Announcements.blocked(one, step, seen.at())));
    }
    Duration again =
        policy.watchedPodInterval().filter(any -> step.awaitsPod()).orElse(recheckAfter);
    return step.decided(record, again, news);
  }

  private Duration pace(NextStep step) {
    return step.waits() ? policy.incidentInterval() : AT_ONCE;
  }

  /** Acts or waits within the incident; the record says why. */
  public Decision within(NextStep step) {
    return within(step, pace(step));
  }

  /**
   * Acts or waits within the incident, and observes again by {@code due}. The record always keeps
   * the reason why a survivor was abandoned.
   */
  public Decision within(NextStep step, Duration due) {
    Situation said =
        incident().abandoned()
            ? this
            : noting(draft -> draft.saying(step.reason(), step.message()));
    Duration recheckAfter = Collections.min(List.of(due, policy.incidentInterval()));
    return said.decide(step.blockedIf(takesTooLong(step)), recheckAfter);
  }

  /** Adding one member after another is progress, however long it takes in all. */
  private boolean takesTooLong(NextStep step) {
    boolean progress = incident().phase() == Phase.SCALING_OUT && !step.waits();
    Duration taken = Duration.between(incident().progress().since(), seen.at());
    return incident().startedAt().isPresent()
        && !progress
        && taken.compareTo(policy.stepLimit()) > 0;
  }

  /** Only records that the incident enters this phase, and looks again at once. */
  public Decision enter(Phase phase, Reason reason, String message) {
    return noting(draft -> draft.entering(phase, seen.at()).saying(reason, message)).told(AT_ONCE);
  }

  /** Begins to observe a loss that was just seen; the previous incident moves to the history. */
  public Decision detect(Duration recheckAfter) {
    return detect(recheckAfter, List.of());
  }

  /** The same for a loss that continues, with the backups that are known to be unusable. */
  public Decision detect(Duration recheckAfter, List<UnusableBackup> unusable) {
    return withNewIncident().noting(draft -> draft.withUnusable(unusable)).told(recheckAfter);
  }

  /** Begins an incident with the evidence of this look. */
  public Situation withNewIncident() {
    Situation next =
        with(Incidents.detect(record, assessment, seen.at(), policy.attempts().window()));
    return next.noting(
        draft -> draft.withEvidence(next.lookGap().closedIn(next.incident().evidence())));
  }

  private Decision told(Duration recheckAfter) {
    return decide(NextStep.hold(incident().reason(), incident().message()), recheckAfter);
  }

  /** Drops the incident because the quorum is back. Its end is announced in this turn or never. */
  public Decision forget(String message) {
    RecoveryRecord next = Incidents.forget(record);
    List<Announcement> news = Announcements.of(next, seen.at(), policy.announcementAge());
    news.add(
        new Announcement(incident().id() + "-healed", false, Reason.HEALED, message, seen.at()));
    return NextStep.hold(Reason.HEALED, message).decided(next, AT_ONCE, news);
  }
}
