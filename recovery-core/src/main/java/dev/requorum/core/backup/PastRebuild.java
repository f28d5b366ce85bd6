package dev.requorum.core.backup;

import dev.requorum.core.internal.PlannedData;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.task.TimelineStart;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A rebuild whose data has taken the place of the former data. */
record PastRebuild(Incident incident, RecoveryPlan plan) {
  /** Those on record, the newest first. */
  static List<PastRebuild> in(RecoveryRecord record) {
    List<PastRebuild> all = new ArrayList<>();
    record
        .incidents()
        .filter(one -> one.restore().isPresent())
        .filter(one -> one.served() || wentBackUnseen(one, record))
        .forEach(one -> all.add(0, new PastRebuild(one, one.plan().orElseThrow())));
    return all;
  }

  /**
   * A requested restore that lost all disks before the operator saw it serve still counts, unless
   * the cluster has turned to a former disk since.
   */
  private static boolean wentBackUnseen(Incident restore, RecoveryRecord record) {
    if (restore.request().isEmpty() || !restore.abandoned() || restore.calledOff()) {
      return false;
    }
    List<Incident> sameLoss =
        record.incidents().filter(one -> one.detectedAt().equals(restore.detectedAt())).toList();
    boolean formerQuorumCameBack =
        sameLoss.stream()
            .noneMatch(one -> one.served() || record.ongoing().equals(Optional.of(one)));
    return !formerQuorumCameBack && sameLoss.stream().noneMatch(one -> overrules(one, restore));
  }

  /** Past its point of no return, a rebuild from a disk may have served, and been backed up. */
  private static boolean overrules(Incident rebuild, Incident restore) {
    boolean lostLater =
        rebuild.hasLostDirectory()
            && rebuild.progress().since().isAfter(restore.progress().since());
    return (rebuild.served() || lostLater)
        && rebuild.plan().flatMap(RecoveryPlan::backup).isEmpty();
  }

  /**
   * In whole seconds, as the times of backups are. An abandoned rebuild no longer has its point of
   * no return.
   */
  Instant at() {
    return incident
        .noReturnAt()
        .or(incident::startedAt)
        .orElseThrow()
        .truncatedTo(ChronoUnit.SECONDS);
  }

  RestoreTry tried() {
    return incident.restore().orElseThrow();
  }

  /** The last revision that it is proven to have kept. */
  long revision() {
    return tried().replayed().map(Replayed::revision).orElseGet(new PlannedData(plan)::revision);
  }

  /** The revision with which the cluster began, if it has kept no more than that. */
  long raisedTo() {
    return Revisions.raised(revision(), plan);
  }

  /** Its data, if that came from the bucket. What a human has discarded does not make it old. */
  Optional<Backup> restored() {
    return plan.backup()
        .map(
            one ->
                new Backup(
                    one.name(),
                    plan.request().isPresent() ? incident.detectedAt() : one.takenAt(),
                    revision()));
  }

  /** The start of its timeline, linked to this data. */
  TimelineStart start(ClusterRef cluster, String uid, Optional<Backup> data) {
    return new TimelineStart(
        SegmentName.timeline(cluster, uid, incident.newDirectory()),
        at(),
        data.map(one -> new TimelineStart.Link(one.name(), one.revision(), raisedTo())));
  }
}
