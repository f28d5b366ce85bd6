package dev.requorum.core.internal.account;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.PlannedData;
import dev.requorum.core.internal.Recipient;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LastSeen;
import dev.requorum.ports.record.PreservedCopy;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Survivor;
import dev.requorum.ports.record.TopUp;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Reports what a rebuild kept and lost, when the survivor first leads itself.
 *
 * <p>Writes since the rebuild began do not count as kept, so the survivor's revision in the plan is
 * the upper bound. If the survivor could not be asked then, its last known revision is the lower
 * bound. The upper bound is then its current revision, which may include new writes.
 *
 * <p>A drained log can end with entries that were never committed, under revisions that other
 * writes had. So they raise only the upper bound.
 *
 * <p>If the continuous log has added revisions, they were committed, and the last one is both
 * bounds. That log has no changes of users.
 *
 * <p>Unless the disks prove more ({@link Kept}), the maximum loss is unknown, even if the survivor
 * led the last observed quorum: it may have followed another leader since.
 */
public final class LossAccount {

  private LossAccount() {}

  /**
   * Returns the data loss of the record's incident.
   *
   * @param now the survivor's status after the rebuild
   */
  public static DataLoss of(Observation seen, RecoveryRecord record, MemberStatus now) {
    RecoveryPlan plan = record.incident().flatMap(Incident::plan).orElseThrow();
    PlannedData data = new PlannedData(plan);
    LastKnown known = record.lastKnown();
    // Without the revision bump: everything up to proven is there, and nothing after atMost.
    long has = Math.max(1, now.revision() - plan.revisionBump());
    long notWrittenSince = Math.max(data.revision(), has - now.raftIndex());
    Optional<RestoreTry> tried = record.incident().flatMap(Incident::restore);
    boolean drained = tried.filter(RestoreTry::drains).isPresent();
    Optional<Replayed> replayed = tried.flatMap(RestoreTry::replayed);
    long proven =
        replayed
            .map(Replayed::revision)
            .orElse(Math.min(has, data.isExact() || drained ? data.revision() : notWrittenSince));
    boolean exact = (data.isExact() && !drained) || replayed.isPresent();
    long atMost = exact ? proven : has;
    long atLeast = Revisions.lostAtLeast(record, plan, atMost);
    Optional<Kept> kept = tried.flatMap(RestoreTry::kept);
    String message =
        switch (Origin.of(plan)) {
          case REQUEST ->
              "The cluster went back to %s, as was asked for, and discarded %s"
                  .formatted(plan.source(), Words.atLeast(atLeast));
          case OWN_DISK, LAST_BACKUP ->
              kept.equals(Optional.of(Kept.ALL_ACKNOWLEDGED)) && atLeast == 0
                  ? "The cluster was rebuilt from %s, the best of a majority of the disks. No acknowledged write is lost"
                      .formatted(plan.source())
                  : message(record, plan, proven, atMost)
                      + later(atLeast, Revisions.reached(record).anyMatch(one -> one > atMost));
        };
    return new DataLoss(
        Recipient.of(plan).id(),
        proven,
        data.survivor().map(Survivor::raftIndex).orElse(0L),
        seen.at(),
        atLeast,
        lastSeen(known, plan, seen.workload()),
        known.clusterId(),
        Optional.of(now.clusterId()),
        plan.revisionBump(),
        original(record, seen.workload()),
        message + sessions(seen, tried, kept));
  }

  /**
   * Returns the data loss of a rebuild whose new directory was lost before it was seen to serve.
   */
  public static DataLoss ofLostDirectory(Observation seen, RecoveryRecord record) {
    RecoveryPlan plan = record.incident().flatMap(Incident::plan).orElseThrow();
    Recipient survivor = Recipient.of(plan);
    return new DataLoss(
        survivor.id(),
        new PlannedData(plan).revision(),
        0,
        seen.at(),
        "%s lost its data after a rebuild from %s, before the operator saw it serve. If it accepted writes, they are lost"
            .formatted(survivor.name(), plan.source()));
  }

  private static String sessions(
      Observation seen, Optional<RestoreTry> tried, Optional<Kept> kept) {
    OptionalInt ended = tried.map(RestoreTry::endedSessions).orElse(OptionalInt.empty());
    if (ended.isPresent()) {
      return "; %d %s ended"
          .formatted(ended.getAsInt(), ended.getAsInt() == 1 ? "session was" : "sessions were");
    }
    return seen.goal().recovery().longestSession().isPresent()
            && !kept.equals(Optional.of(Kept.ALL_ACKNOWLEDGED))
        ? "; sessions could not be ended"
        : "";
  }

  private static String message(
      RecoveryRecord record, RecoveryPlan plan, long proven, long atMost) {
    Optional<RestoreTry> tried = record.incident().flatMap(Incident::restore);
    if (isToppedUp(record)) {
      return "The cluster was rebuilt from %s and the continuous log, and has all keys up to revision %d%s. "
          .formatted(
              plan.source(),
              proven,
              end("that", tried.flatMap(RestoreTry::replayed).orElseThrow()));
    }
    return "The cluster was rebuilt from %s%s%s and has everything %sup to revision %d%s. "
        .formatted(
            plan.source(),
            whyNotNewest(record),
            tried.map(LossAccount::without).orElse(""),
            tried.flatMap(RestoreTry::kept).map(any -> "that this disk held, ").orElse(""),
            proven,
            atMost > proven
                ? ", perhaps up to " + atMost
                : tried
                    .flatMap(RestoreTry::replayed)
                    .filter(any -> plan.backup().isPresent())
                    .map(log -> end("its", log))
                    .orElse(""));
  }

  private static boolean isToppedUp(RecoveryRecord record) {
    Incident incident = record.incident().orElseThrow();
    return switch (Origin.of(incident.plan().orElseThrow())) {
      case OWN_DISK ->
          incident
              .restore()
              .flatMap(RestoreTry::replayed)
              .flatMap(Replayed::receivedAt)
              .isPresent();
      case LAST_BACKUP, REQUEST -> false;
    };
  }

  private static String without(RestoreTry tried) {
    boolean wal = tried.whyNotDrained().isPresent();
    if (tried.topUp().flatMap(TopUp::whyNot).isPresent()) {
      return wal ? " without either log," : " without the continuous log,";
    }
    return wal ? " without its log," : "";
  }

  private static String end(String whose, Replayed log) {
    return ", where %s log %s".formatted(whose, log.stoppedBy().isPresent() ? "has a gap" : "ends");
  }

  private static String whyNotNewest(RecoveryRecord record) {
    long later = Revisions.unusable(record).count();
    String which = later == 1 ? "a later one was" : later + " later ones were";
    return later == 0 ? "" : ", because %s damaged or missing,".formatted(which);
  }

  private static String later(long lostAtLeast, boolean laterRevisionSeen) {
    if (lostAtLeast > 0) {
      return "Of the later writes, at least %d %s lost"
          .formatted(lostAtLeast, lostAtLeast == 1 ? "revision is" : "revisions are");
    }
    return laterRevisionSeen
        ? "Later writes may be lost"
        : "Later writes may be lost, though no member was seen at a later revision";
  }

  private static Optional<String> original(RecoveryRecord record, WorkloadView workload) {
    Incident incident = record.incident().orElseThrow();
    if (!Origin.of(incident.plan().orElseThrow()).hasOriginal()) {
      return Optional.empty();
    }
    if (incident.forcedInPlace()) {
      return incident.commitment().flatMap(Commitment::copy).map(PreservedCopy::location);
    }
    String survivor = incident.survivor().orElseThrow().name();
    return Optional.of(
        "%s of claim %s, until acknowledged"
            .formatted(
                Words.directory(record.lastKnown().dataDirectory()),
                workload.volume(survivor).map(VolumeView::claim).orElse("etcd-data-" + survivor)));
  }

  private static List<LastSeen> lastSeen(
      LastKnown known, RecoveryPlan plan, WorkloadView workload) {
    return known.voters().stream()
        .map(
            m ->
                new LastSeen(m.id(), m.name(), m.revision(), m.seenAt(), volume(m, plan, workload)))
        .sorted(Comparator.comparing(LastSeen::name).thenComparing(LastSeen::id))
        .toList();
  }

  /**
   * Returns the volume that the member had before the loss, unless it is deleted or its claim is
   * terminating. The member that got a backup is known by its new volume by now, unless it has kept
   * a damaged one.
   */
  private static Optional<String> volume(
      KnownMember member, RecoveryPlan plan, WorkloadView workload) {
    boolean isNew =
        workload
            .volume(member.name())
            .map(VolumeView::uid)
            .filter(plan.unusableVolumes()::contains)
            .isEmpty();
    if (isNew && !Origin.of(plan).hasOriginal() && member.id().equals(plan.survivor().id())) {
      return Optional.empty();
    }
    return workload
        .volume(member.name())
        .filter(volume -> member.volumeUid().filter(volume::isOf).isPresent())
        .filter(volume -> !volume.terminating())
        .flatMap(VolumeView::persistentVolume)
        .filter(volume -> !volume.deleted())
        .map(PersistentVolumeView::name);
  }
}
