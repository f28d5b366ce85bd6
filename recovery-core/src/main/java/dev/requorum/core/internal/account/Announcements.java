package dev.requorum.core.internal.account;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.DeletedClaims;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Origin;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replacement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Derives the Events of an incident from the record alone, so that a new process can announce what
 * the previous one missed. Keys prevent duplicates.
 */
public final class Announcements {

  private Announcements() {}

  /** Returns a new list of the record's announcements that are at most {@code age} old. */
  public static List<Announcement> of(RecoveryRecord record, Instant at, Duration age) {
    List<Announcement> all = new ArrayList<>();
    record.history().forEach(old -> acknowledgement(old).ifPresent(all::add));
    record.history().stream()
        .filter(old -> old.abandoned() || old.reason() == Reason.SURVIVOR_LOST)
        .forEach(old -> all.add(givenUp(old)));
    record.incident().ifPresent(incident -> addAll(incident, record, all));

    record.incident().flatMap(Announcements::acknowledgement).ifPresent(all::add);
    all.removeIf(one -> Duration.between(one.at(), at).compareTo(age) > 0);
    return all;
  }

  private static void addAll(Incident incident, RecoveryRecord record, List<Announcement> all) {
    String id = incident.id();
    if (Origin.isLoss(incident)) {
      String lost =
          record.lastKnown().diverged()
              ? "No member is started, since " + Words.DIFFERENT_MOMENTS
              : "The cluster lost its quorum. Nothing is changed before the loss is certain";
      all.add(
          new Announcement(id + "-lost", true, Reason.QUORUM_LOST, lost, incident.detectedAt()));
    }
    if (incident.startedAt().isEmpty()) {
      return;
    }
    RecoveryPlan plan = incident.plan().orElseThrow();
    all.add(started(id + "-started", plan, record.attempts(), incident.startedAt().get()));
    if (incident.dataLoss().isPresent()) {
      String loss = incident.dataLoss().get().message();
      Instant at = incident.dataLoss().get().recoveredAt();
      String key = id + (incident.served() ? "-data-loss" : "-directory-lost");
      all.add(new Announcement(key, true, Reason.POSSIBLE_DATA_LOSS, loss, at));
      if (incident.phase() != Phase.REBUILDING) {
        String serves = Words.serves(plan.survivor().name());
        all.add(
            new Announcement(id + "-scaling-out", false, Reason.RECOVERY_SCALING_OUT, serves, at));
      }
    }
    if (!incident.ongoing()) {
      String back = "All members are back";
      Instant at = incident.completedAt().orElseThrow();
      all.add(new Announcement(id + "-completed", false, Reason.RECOVERY_COMPLETED, back, at));
    }
  }

  private static Announcement started(String key, RecoveryPlan plan, int attempts, Instant at) {
    return switch (Origin.of(plan)) {
      case REQUEST -> new Announcement(key, true, Reason.RESTORE_STARTED, Words.goesBack(plan), at);
      case OWN_DISK, LAST_BACKUP -> {
        String message =
            "Attempt %d: %s. DATA LOSS IS POSSIBLE".formatted(attempts, Words.plan(plan));
        yield new Announcement(key, true, Reason.RECOVERY_STARTED, message, at);
      }
    };
  }

  private static Optional<Announcement> acknowledgement(Incident incident) {
    String key = incident.id() + "-acknowledged";
    String message = "The data loss of incident %s was acknowledged".formatted(incident.id());
    return incident
        .acknowledgedAt()
        .map(at -> new Announcement(key, false, Reason.DATA_LOSS_ACKNOWLEDGED, message, at));
  }

  private static Announcement givenUp(Incident old) {
    return new Announcement(
        old.id() + "-given-up", true, old.reason(), old.message(), old.progress().since());
  }

  /**
   * Returns the decision's announcements, a warning for each thing that could block a recovery and
   * for each deleted claim, and one if a member was removed to be added again.
   *
   * @param done whether the decision's action succeeded
   */
  public static List<Announcement> ofTurn(Observation seen, Decision decision, boolean done) {
    List<Announcement> all = new ArrayList<>(decision.announcements());
    for (String risk : seen.workload().risks()) {
      String key = "risk-" + Integer.toHexString(risk.hashCode());
      all.add(new Announcement(key, true, Reason.RECOVERY_AT_RISK, risk, seen.at()));
    }
    DeletedClaims deleted = new DeletedClaims(seen, decision.next().lastKnown());
    for (VolumeView claim : deleted.held()) {
      String warning = deleted.warning(claim);
      String key = "claim-%s-%x".formatted(claim.uid(), warning.hashCode());
      all.add(new Announcement(key, true, Reason.CLAIM_DELETED, warning, seen.at()));
    }
    boolean replaced = done && decision.reason() == Reason.MEMBER_REPLACED;
    if (replaced && decision.action() instanceof Action.Remove removal) {
      String key = "member-" + removal.member() + "-replaced";
      String why =
          decision.next().replacements().stream()
              .filter(one -> one.id().equals(removal.member()))
              .map(Replacement::message)
              .findAny()
              .orElse(decision.message());
      all.add(new Announcement(key, true, decision.reason(), why, seen.at()));
    }
    return all;
  }

  /**
   * A recovery that is held until something changes or a human acts. If the message names a plan to
   * approve, another plan is announced again.
   */
  public static Announcement blocked(Incident incident, NextStep step, Instant at) {
    String reason = step.reason().name().toLowerCase(Locale.ROOT).replace('_', '-');
    Optional<String> plan =
        incident.plan().map(RecoveryPlan::hash).filter(step.message()::contains);
    String key = incident.id() + "-blocked-" + reason + plan.map("-"::concat).orElse("");
    return new Announcement(key, true, Reason.RECOVERY_BLOCKED, step.message(), at);
  }
}
