package dev.requorum.core.backup;

import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides the next step of a cluster's continuous log.
 *
 * <p>A log begins with a backup that is taken for it. It ends with another place for backups, or if
 * its pod finds a gap, and then begins again. After a rebuild it goes on at once, in another
 * timeline ({@link ChainStart}). Any number of pods may store it one after the other or at once:
 * each starts at the last revision that is on record ({@link LogPodRules}).
 */
public final class ContinuousLog {
  /** How often the pod is asked, and so how far the record may be behind while all is well. */
  public static final Duration LOOK_EVERY = Duration.ofSeconds(30);

  /** A backup that the log needs waits so long after one has failed. */
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(5);

  private static final String NO_BACKUP = "waiting for a backup to begin with";

  private final LogObservation seen;
  private Optional<Chain> chain;
  private Optional<Instant> snapshotDueAfter;
  private OptionalLong revisionOfUsers;
  private Optional<String> trouble;
  private Optional<LogRecord.Proven> proven;
  private boolean rebuilt;

  private ContinuousLog(LogObservation seen, LogRecord stored) {
    this.seen = seen;
    chain = stored.chain().map(one -> LogProofs.withoutBroken(one, seen.backups()));
    proven = chain.flatMap(one -> LogProofs.last(one, seen.backups())).or(stored::proven);
    snapshotDueAfter = stored.snapshotDueAfter();
    revisionOfUsers = stored.revisionOfUsers();
    trouble = stored.trouble();
  }

  public static LogDecision decide(LogObservation seen, Optional<LogRecord> stored) {
    if (seen.every().isEmpty()) {
      Optional<String> pod = seen.pod().map(LogPod::uid);
      return new LogDecision(
          stored.filter(any -> pod.isPresent()), seen.backups(), Optional.empty(), pod);
    }
    return new ContinuousLog(seen, stored.orElseGet(LogRecord::empty)).decide();
  }

  /** {@link RestorableBackups#of} for a cluster that never went back. */
  public static List<Backup> forRebuild(BackupRecord backups, Optional<LogRecord> log) {
    return RestorableBackups.of(backups, log, RecoveryRecord.empty());
  }

  static boolean continues(Chain chain, StoredBackup backup) {
    return isOf(backup, chain.timeline(), chain.location())
        && backup.backup().revision() >= chain.after();
  }

  private static boolean isOf(StoredBackup backup, String timeline, String location) {
    return backup.timeline().equals(Optional.of(timeline))
        && backup.place().map(BackupPlace::location).equals(Optional.of(location));
  }

  private LogDecision decide() {
    pods().ofChain().ifPresent(this::listen);
    Optional<String> timeline = seen.cluster().map(seen.goal()::timeline);
    Optional<String> location = seen.goal().place().value().map(BackupPlace::location);
    if (timeline.isPresent() && location.isPresent()) {
      followRebuild(timeline.get());
      review(timeline.get(), location.get());
    }
    trouble = seen.refusal().or(() -> trouble);
    return new LogDecision(
        Optional.of(new LogRecord(chain, snapshotDueAfter, revisionOfUsers, trouble, proven)),
        backups(),
        pods().toStart(),
        pods().toDiscard());
  }

  private Optional<Chain> running() {
    return chain.filter(one -> !one.ended());
  }

  private LogPodRules pods() {
    return new LogPodRules(seen, chain, snapshotDueAfter.isPresent());
  }

  private void listen(LogPod pod) {
    if (pod.state() == LogPod.State.LOG_ENDED) {
      end(pod.progress().why().orElse("its pod has ended it"));
      return;
    }
    Optional<LogGap> missed = pod.gap().filter(gap -> gap.last() > chain.orElseThrow().revision());
    if (missed.isPresent()) {
      pod.progress().value().ifPresent(this::note);
      end(missed.get().why());
      return;
    }
    Optional<LogProgress> progress = LogPodRules.progress(pod);
    Optional<String> earlier = trouble.filter(any -> progress.isEmpty());
    trouble = pods().trouble().or(() -> earlier);
    progress.ifPresent(this::note);
  }

  private void note(LogProgress progress) {
    Chain before = chain.orElseThrow();
    Instant completeAt =
        progress
            .completeAt()
            .map(at -> at.truncatedTo(ChronoUnit.SECONDS))
            .filter(at -> at.isAfter(before.completeAt()) && !lacksBackup())
            .orElse(before.completeAt());

    // A plan for a rebuild names the end of the log, so a second of another clock must not change
    // it.
    boolean isNews =
        seen.isCalm()
            ? !completeAt.isBefore(before.completeAt().plus(LOOK_EVERY.dividedBy(2)))
            : progress.revision() > before.revision()
                || completeAt.isAfter(before.completeAt().plusSeconds(2));
    if (isNews) {
      chain =
          Optional.of(
              before
                  .withSince(since(before))
                  .withProgress(Math.max(before.revision(), progress.revision()), completeAt));
    }
    if (progress.revisionOfUsers().isPresent()) {
      if (revisionOfUsers.isPresent() && !revisionOfUsers.equals(progress.revisionOfUsers())) {
        snapshotDueAfter = Optional.of(seen.at());
      }
      revisionOfUsers = progress.revisionOfUsers();
    }
  }

  /**
   * {@link Retention} may have deleted the first backup. Of each later day it keeps one, and always
   * the newest.
   */
  private Instant since(Chain of) {
    Instant kept =
        seen.at()
            .minus(seen.goal().retention())
            .plus(Collections.max(List.of(Duration.ofDays(1), seen.goal().every())));
    Instant newest = seen.backups().newest().map(one -> one.backup().takenAt()).orElse(of.since());
    return Collections.max(List.of(of.since(), Collections.min(List.of(kept, newest))));
  }

  private void followRebuild(String timeline) {
    RecoveryRecord recovery = seen.cluster().orElseThrow().record();
    BackupPlace place = seen.goal().place().value().orElseThrow();
    Optional<Chain> next =
        chain
            .filter(former -> !former.timeline().equals(timeline))
            .flatMap(
                former -> new ChainStart(former, seen.backups(), recovery, place).in(timeline));
    if (next.isPresent()) {
      begin(next.get());
      snapshotDueAfter = next.map(Chain::since);
      rebuilt = true;
    }
  }

  private void begin(Chain next) {
    chain = Optional.of(next);
    revisionOfUsers = OptionalLong.empty();
    proven = Optional.empty();
    trouble = Optional.empty();
  }

  /**
   * Whether the log runs after a rebuild, but nothing is stored onto which it could be replayed.
   */
  private boolean lacksBackup() {
    return running()
        .filter(ChainStart::isUnlinked)
        .filter(
            one -> seen.backups().backups().stream().noneMatch(backup -> continues(one, backup)))
        .isPresent();
  }

  private void review(String timeline, String location) {
    running()
        .filter(one -> !one.timeline().equals(timeline))
        .ifPresent(any -> end("the cluster was rebuilt"));
    running()
        .filter(one -> !one.location().equals(location))
        .ifPresent(any -> end("backups have another destination"));
    if (running().isEmpty() && snapshotDueAfter.isEmpty()) {
      snapshotDueAfter = Optional.of(seen.at());
      trouble = Optional.of(NO_BACKUP);
    }
    Optional<Backup> awaited =
        seen.backups()
            .newest()
            .filter(one -> isOf(one, timeline, location))
            .map(StoredBackup::backup)
            .filter(
                one -> snapshotDueAfter.filter(due -> !one.takenAt().isBefore(due)).isPresent());
    if (lacksBackup()) {
      trouble = trouble.or(() -> Optional.of(NO_BACKUP));
    } else if (awaited.isPresent() && running().isPresent()) {
      chain = chain.map(one -> ChainStart.withBackup(one, awaited.get()));
      snapshotDueAfter = Optional.empty();
      trouble = ChainStart.isUnlinked(chain.orElseThrow()) ? pods().trouble() : trouble;
    } else if (awaited.isPresent() && seen.pod().stream().allMatch(pods()::bridges)) {
      Backup first = awaited.get();
      begin(
          new Chain(
              timeline,
              location,
              first.takenAt(),
              first.revision(),
              first.revision(),
              first.takenAt(),
              false));
      snapshotDueAfter = Optional.empty();
    }
  }

  private void end(String why) {
    chain = chain.map(Chain::asEnded);
    snapshotDueAfter = Optional.of(seen.at());
    trouble = Optional.of("it begins again with a backup, because " + why);
  }

  /** A linked log lets the members join first. After a rebuild, earlier failures cause no pause. */
  private BackupRecord backups() {
    BackupRecord backups = seen.backups();
    Instant latest =
        seen.at().plus(backups.failures() == 0 || rebuilt ? Duration.ZERO : AFTER_FAILURE);
    boolean canWait =
        !seen.isCalm() && trouble.isEmpty() && running().flatMap(Chain::start).isPresent();
    return snapshotDueAfter.isPresent() && !canWait && !backups.isDue(latest)
        ? backups.dueAt(latest)
        : backups;
  }
}
