package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogPod.State;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** A cluster whose log has the revisions after 100 up to 150, and began with its only backup. */
abstract class LogFixture extends BackupFixture {
  static final String FIRST =
      "%s/%s.log/uid/first/".formatted(Look.CLUSTER.namespace(), Look.CLUSTER.name());
  static final Optional<Duration> EVERY = Optional.of(Duration.ofSeconds(5));
  static final Instant BEGAN = NOW.minusSeconds(600);
  static final Chain CHAIN =
      new Chain(FIRST, "bucket", BEGAN, 100, 150, NOW.minusSeconds(30), false);
  static final LogRecord RUNNING = record(CHAIN);
  static final RestoreTry FIRST_TRY = new RestoreTry(1, OptionalLong.empty(), false);
  static final LogPod POD =
      new LogPod(
          "pod",
          BEGAN,
          FIRST,
          Set.of("demo-0", "demo-1", "demo-2"),
          false,
          State.UNDER_WAY,
          says(170, 1, 7));

  BackupRecord backups = remembering(inTimeline(10, FIRST));
  Optional<LogPod> pod = Optional.empty();

  LogDecision decide(LogRecord stored) {
    return ContinuousLog.decide(
        new LogObservation(NOW, goal, EVERY, backups, cluster, pod, Optional.empty()),
        Optional.of(stored));
  }

  static LogRecord next(LogDecision decision) {
    return decision.next().orElseThrow();
  }

  static LogRecord record(Chain chain) {
    return new LogRecord(
        Optional.of(chain), Optional.empty(), OptionalLong.of(7), Optional.empty());
  }

  static Fact<LogProgress> says(long revision, int secondsAgo, long revisionOfUsers) {
    return Fact.known(
        new LogProgress(
            revision,
            Optional.of(NOW.minusSeconds(secondsAgo)),
            OptionalLong.of(revisionOfUsers),
            Optional.empty()));
  }

  static StoredBackup inTimeline(int minutesOld, String timeline) {
    return Copy.with(backup(minutesOld), "timeline", Optional.of(timeline));
  }

  static StoredBackup atRevision(StoredBackup one, long revision) {
    return Copy.with(one, "backup", Copy.with(one.backup(), "revision", revision));
  }

  static Chain chain(LogDecision decision) {
    return next(decision).chain().orElseThrow();
  }

  /** A turn that sees this look, and ends with this record. */
  static Optional<Turn> turn(Look look, RecoveryRecord record) {
    return Optional.of(look.turnEndingWith(record));
  }

  /** A rebuild that has served since its point of no return, three seconds ago. */
  static Incident rebuild(Phase phase, RecoveryPlan plan, RestoreTry tried) {
    Incident incident = Recorded.in(Look.of("lost"), phase, 2).incident().orElseThrow();
    Commitment commitment =
        Copy.with(incident.commitment().orElseThrow(), "restore", Optional.of(tried));
    return Copy.with(
        Copy.with(incident, "plan", Optional.of(plan)), "commitment", Optional.of(commitment));
  }
}
