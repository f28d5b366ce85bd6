package dev.requorum.core.internal.incident;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Announcements;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes each decision: with the next record, when to look again, and what to announce. */
public record Decisions(Instant at, RecoveryRecord record, RecoveryPolicy policy) {

  /** The delay after an action or a record update, whose effect should be observed right away. */
  public static final Duration AT_ONCE = Duration.ofMillis(10);

  /** When to look again after this step. */
  public Duration pace(NextStep step) {
    return step.waits() ? policy.incidentInterval() : AT_ONCE;
  }

  /** Waits without an incident. */
  public Decision idle(NextStep wait) {
    return decision(record, wait, policy.incidentInterval());
  }

  /** Acts or waits within an incident; the record says why. */
  public Decision within(Incident incident, NextStep step) {
    return within(incident, step, pace(step));
  }

  /**
   * Acts or waits within an incident, and observes again by {@code due}. The record always keeps
   * the reason why a survivor was abandoned.
   */
  public Decision within(Incident incident, NextStep step, Duration due) {
    Incident said =
        incident.abandoned()
            ? incident
            : IncidentDraft.of(incident).saying(step.reason(), step.message()).build();
    Duration interval = policy.incidentInterval();
    return decision(
        record.withIncident(Optional.of(said)),
        step.blockedIf(takesTooLong(incident, step)),
        due.compareTo(interval) < 0 ? due : interval);
  }

  /** Adding one member after another is progress, however long it takes in all. */
  private boolean takesTooLong(Incident incident, NextStep step) {
    boolean progress = incident.phase() == Phase.SCALING_OUT && !step.waits();
    return incident.startedAt().isPresent()
        && !progress
        && Duration.between(incident.progress().since(), at).compareTo(policy.stepLimit()) > 0;
  }

  /** Begins to observe a loss that was just seen; the previous incident moves to the history. */
  public Decision detect(Assessment loss, Duration recheckAfter) {
    return told(Incidents.detect(record, loss, at, policy.attempts().window()), recheckAfter);
  }

  /** Only records an incident, using its own reason and message. */
  public Decision told(RecoveryRecord next, Duration recheckAfter) {
    Incident incident = next.incident().orElseThrow();
    return decision(next, NextStep.hold(incident.reason(), incident.message()), recheckAfter);
  }

  /** Drops an incident because the quorum is back. Its end is announced in this turn or never. */
  public Decision forget(Incident incident, String message) {
    RecoveryRecord next = Incidents.forget(record);
    List<Announcement> news = announcements(next);
    news.add(new Announcement(incident.id() + "-healed", false, Reason.HEALED, message, at));
    return NextStep.hold(Reason.HEALED, message).decided(next, AT_ONCE, news);
  }

  /** Creates a decision with the record's announcements. */
  public Decision decision(RecoveryRecord next, NextStep step, Duration recheckAfter) {
    List<Announcement> news = announcements(next);
    if (step.blocked()) {
      next.ongoing().ifPresent(incident -> news.add(Announcements.blocked(incident, step, at)));
    }
    return step.decided(next, recheckAfter, news);
  }

  private List<Announcement> announcements(RecoveryRecord next) {
    return new ArrayList<>(Announcements.of(next, at, policy.announcementAge()));
  }
}
