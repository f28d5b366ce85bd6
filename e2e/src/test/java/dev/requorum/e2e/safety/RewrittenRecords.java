package dev.requorum.e2e.safety;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.engine.Ports;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.Step;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Records that are changed when they are read, or before they are stored. */
record RewrittenRecords(
    RecoveryRecords real,
    UnaryOperator<RecoveryRecord> onLoad,
    UnaryOperator<RecoveryRecord> onStore)
    implements RecoveryRecords {

  /** All earlier rebuilds seem to have begun long ago. */
  static Ports withoutBounds(Ports real) {
    return around(
        real,
        stored ->
            stored
                .withHistory(stored.history().stream().map(RewrittenRecords::longAgo).toList())
                .withIncident(stored.incident().map(last -> last.ongoing() ? last : longAgo(last))),
        next -> next);
  }

  private static Incident longAgo(Incident incident) {
    return with(
        incident,
        "commitment",
        incident
            .commitment()
            .map(c -> new Commitment(Instant.EPOCH, c.restore(), c.noReturnAt(), c.abandonedAt())));
  }

  /** A plan that waits for a human is recorded as begun. */
  static Ports withoutConsent(Ports real) {
    return around(real, stored -> stored, RewrittenRecords::begun);
  }

  private static RecoveryRecord begun(RecoveryRecord next) {
    Set<Reason> forAHuman = Set.of(Reason.AWAITING_APPROVAL, Reason.RECOVERY_OFF);
    Incident held = next.incident().orElse(null);
    if (held == null || held.plan().isEmpty() || !forAHuman.contains(held.reason())) {
      return next;
    }
    Instant at = held.evidence().lastLook();
    var progress =
        new Progress(
            Phase.REBUILDING, Optional.of(Step.FENCE), at, Reason.RECOVERY_STARTED, held.message());
    var begun =
        new Incident(
            held.id(),
            held.detectedAt(),
            progress,
            held.evidence(),
            held.plan(),
            Optional.of(Commitment.begunAt(at)),
            held.dataLoss(),
            held.acknowledgedAt());
    return next.withOneMoreAttempt().withIncident(Optional.of(begun));
  }

  /** The data loss is neither recorded nor announced. */
  static Ports withoutAccount(Ports real) {
    Announcer silent =
        (cluster, announcement) -> {
          if (announcement.reason() != Reason.POSSIBLE_DATA_LOSS) {
            real.announcer().announce(cluster, announcement);
          }
        };
    return around(
        with(real, "announcer", silent),
        stored -> stored,
        next -> next.withIncident(next.incident().map(i -> with(i, "dataLoss", Optional.empty()))));
  }

  private static Ports around(
      Ports real, UnaryOperator<RecoveryRecord> onLoad, UnaryOperator<RecoveryRecord> onStore) {
    return with(real, "records", new RewrittenRecords(real.records(), onLoad, onStore));
  }

  @Override
  public Versioned load(ClusterRef cluster) {
    Versioned stored = real.load(cluster);
    return new Versioned(onLoad.apply(stored.record()), stored.version());
  }

  @Override
  public Optional<Versioned> store(ClusterRef cluster, RecoveryRecord next, String version) {
    return real.store(cluster, onStore.apply(next), version);
  }
}
