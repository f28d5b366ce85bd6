package dev.requorum.core.internal.account;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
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

  /** Returns the record's announcements that are at most {@code age} old at {@code at}. */
  public static List<Announcement> of(RecoveryRecord record, Instant at, Duration age) {
    List<Announcement> all = new ArrayList<>();
    record.history().forEach(old -> acknowledgement(old).ifPresent(all::add));
    record.history().stream().filter(Incident::abandoned).forEach(old -> all.add(givenUp(old)));
    record.incident().ifPresent(incident -> addAll(incident, record, all));
    record.incident().flatMap(Announcements::acknowledgement).ifPresent(all::add);
    all.removeIf(one -> Duration.between(one.at(), at).compareTo(age) > 0);
    return all;
  }

  private static void addAll(Incident incident, RecoveryRecord record, List<Announcement> all) {
    String id = incident.id();
    String lost = "The cluster lost its quorum. Nothing is changed before the loss is certain";
    all.add(new Announcement(id + "-lost", true, Reason.QUORUM_LOST, lost, incident.detectedAt()));
    incident.startedAt().ifPresent(at -> all.add(started(incident, record.attempts(), at)));
    incident.dataLoss().ifPresent(loss -> all.add(possibleLoss(id, loss)));
    if (incident.phase() == Phase.SCALING_OUT || incident.phase() == Phase.COMPLETED) {
      incident.dataLoss().ifPresent(loss -> all.add(scalingOut(incident, loss.recoveredAt())));
    }
    incident.completedAt().ifPresent(at -> all.add(completed(id, at)));
  }

  private static Announcement completed(String id, Instant at) {
    return new Announcement(
        id + "-completed", false, Reason.RECOVERY_COMPLETED, "All members are back", at);
  }

  private static Optional<Announcement> acknowledgement(Incident incident) {
    String key = incident.id() + "-acknowledged";
    String message = "The data loss of incident %s was acknowledged".formatted(incident.id());
    return incident
        .acknowledgedAt()
        .map(at -> new Announcement(key, false, Reason.DATA_LOSS_ACKNOWLEDGED, message, at));
  }

  private static Announcement started(Incident incident, int attempts, Instant at) {
    String message =
        "Attempt %d: %s. Later writes are lost: DATA LOSS IS POSSIBLE"
            .formatted(attempts, Words.plan(incident.plan().orElseThrow()));
    return new Announcement(incident.id() + "-started", true, Reason.RECOVERY_STARTED, message, at);
  }

  private static Announcement givenUp(Incident old) {
    return new Announcement(
        old.id() + "-given-up", true, old.reason(), old.message(), old.progress().since());
  }

  private static Announcement scalingOut(Incident incident, Instant at) {
    String message = Words.serves(incident.survivor().orElseThrow().name());
    return new Announcement(
        incident.id() + "-scaling-out", false, Reason.RECOVERY_SCALING_OUT, message, at);
  }

  private static Announcement possibleLoss(String id, DataLoss loss) {
    return new Announcement(
        id + "-data-loss", true, Reason.POSSIBLE_DATA_LOSS, loss.message(), loss.recoveredAt());
  }

  /** A warning about something that could block a recovery. */
  public static Announcement risk(String message, Instant at) {
    String key = "risk-" + Integer.toHexString(message.hashCode());
    return new Announcement(key, true, Reason.RECOVERY_AT_RISK, message, at);
  }

  /**
   * A member that lost its volume and was removed to be added again; empty if something else was
   * done.
   */
  public static Optional<Announcement> replaced(Decision done, Instant at) {
    if (done.reason() == Reason.MEMBER_REPLACED && done.action() instanceof Action.Remove removal) {
      String key = "member-" + removal.member() + "-replaced";
      return Optional.of(new Announcement(key, true, done.reason(), done.message(), at));
    }
    return Optional.empty();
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
