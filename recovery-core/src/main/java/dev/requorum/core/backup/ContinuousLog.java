package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Strategy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides the next step of a cluster's continuous log.
 *
 * <p>A log begins with a backup that is taken for it. It ends with a rebuild, with another place
 * for backups, or if its pod finds a gap, and then begins again. Any number of pods may store it
 * one after the other or at once: each starts at the last revision that is on record.
 */
public final class ContinuousLog {
  /** How often the pod is asked, and so how far the record may be behind while all is well. */
  public static final Duration LOOK_EVERY = Duration.ofSeconds(30);

  /** For a pod to start, or to answer again. */
  private static final Duration SILENCE = Duration.ofMinutes(2);

  /** The token of a pod lasts a day. */
  private static final Duration LONGEST_POD = Duration.ofHours(12);

  /** A backup that the log needs waits so long after one has failed. */
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(5);

  private final LogObservation seen;
  private Optional<Chain> chain;
  private Optional<Instant> snapshotDueAfter;
  private OptionalLong revisionOfUsers;
  private Optional<String> trouble;
  private Optional<LogRecord.Proven> proven;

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

  /**
   * The backups for a rebuild, the newest first. Each that the log continues counts as one of the
   * end of the log.
   */
  public static List<Backup> forRebuild(BackupRecord backups, Optional<LogRecord> log) {
    return backups.backups().stream()
        .map(
            one ->
                log.flatMap(LogRecord::chain)
                    .filter(
                        chain ->
                            continues(chain, one)
                                && one.backup().revision() <= chain.revision()
                                && one.backup().takenAt().isBefore(chain.completeAt()))
                    .map(
                        chain ->
                            new Backup(one.backup().name(), chain.completeAt(), chain.revision()))
                    .orElse(one.backup()))
        .toList();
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
    seen.pod().filter(this::isOfChain).ifPresent(this::listen);
    Optional<String> timeline = seen.cluster().map(seen.goal()::timeline);
    Optional<String> location = seen.goal().place().value().map(BackupPlace::location);
    if (timeline.isPresent() && location.isPresent()) {
      review(timeline.get(), location.get());
    }
    Optional<LogOrder> start =
        seen.pod().isEmpty() && !isBeingForced() ? order() : Optional.empty();
    if (seen.refusal().isPresent()) {
      trouble = seen.refusal();
      start = Optional.empty();
    }
    return new LogDecision(
        Optional.of(new LogRecord(chain, snapshotDueAfter, revisionOfUsers, trouble, proven)),
        backups(),
        start,
        seen.pod().filter(this::isUseless).map(LogPod::uid));
  }

  private Optional<Chain> running() {
    return chain.filter(one -> !one.ended());
  }

  private boolean isOfChain(LogPod pod) {
    return running().filter(one -> one.timeline().equals(pod.timeline())).isPresent();
  }

  private void listen(LogPod pod) {
    if (pod.state() == LogPod.State.LOG_ENDED) {
      end(pod.progress().why().orElse("its pod has ended it"));
      return;
    }
    trouble =
        pod.progress()
            .why()
            .filter(any -> pod.state() == LogPod.State.GONE || isSilent(pod))
            .or(() -> pod.progress().value().map(LogProgress::trouble).orElse(trouble));
    pod.progress().value().ifPresent(this::note);
  }

  private void note(LogProgress progress) {
    Chain before = chain.orElseThrow();
    Instant completeAt =
        progress
            .completeAt()
            .map(at -> at.truncatedTo(ChronoUnit.SECONDS))
            .filter(before.completeAt()::isBefore)
            .orElse(before.completeAt());
    boolean calm = seen.cluster().flatMap(turn -> turn.record().ongoing()).isEmpty();
    // A plan for a rebuild names the end of the log, so a second of another clock must not change
    // it.
    boolean isNews =
        calm
            ? !completeAt.isBefore(before.completeAt().plus(LOOK_EVERY.dividedBy(2)))
            : progress.revision() > before.revision()
                || completeAt.isAfter(before.completeAt().plusSeconds(2));
    if (isNews) {
      chain =
          Optional.of(
              new Chain(
                  before.timeline(),
                  before.location(),
                  since(before),
                  before.after(),
                  Math.max(before.revision(), progress.revision()),
                  completeAt,
                  false));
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

  private void review(String timeline, String location) {
    running()
        .filter(one -> !one.timeline().equals(timeline))
        .ifPresent(any -> end("the cluster was rebuilt"));
    running()
        .filter(one -> !one.location().equals(location))
        .ifPresent(any -> end("backups have another destination"));
    if (running().isEmpty() && snapshotDueAfter.isEmpty()) {
      snapshotDueAfter = Optional.of(seen.at());
      trouble = Optional.of("waiting for a backup to begin with");
    }
    Optional<Backup> awaited =
        seen.backups()
            .newest()
            .filter(one -> isOf(one, timeline, location))
            .map(StoredBackup::backup)
            .filter(
                one -> snapshotDueAfter.filter(due -> !one.takenAt().isBefore(due)).isPresent());
    if (awaited.isPresent() && running().isPresent()) {
      snapshotDueAfter = Optional.empty();
    } else if (awaited.isPresent() && seen.pod().isEmpty()) {
      Backup first = awaited.get();
      chain =
          Optional.of(
              new Chain(
                  timeline,
                  location,
                  first.takenAt(),
                  first.revision(),
                  first.revision(),
                  first.takenAt(),
                  false));
      snapshotDueAfter = Optional.empty();
      revisionOfUsers = OptionalLong.empty();
      proven = Optional.empty();
      trouble = Optional.empty();
    }
  }

  private void end(String why) {
    chain =
        chain.map(
            one ->
                new Chain(
                    one.timeline(),
                    one.location(),
                    one.since(),
                    one.after(),
                    one.revision(),
                    one.completeAt(),
                    true));
    snapshotDueAfter = Optional.of(seen.at());
    trouble = Optional.of("it begins again with a backup, because " + why);
  }

  private BackupRecord backups() {
    BackupRecord backups = seen.backups();
    Instant latest = seen.at().plus(backups.failures() == 0 ? Duration.ZERO : AFTER_FAILURE);
    return snapshotDueAfter.isPresent() && !backups.isDue(latest) ? backups.dueAt(latest) : backups;
  }

  /** Also during an incident: a cluster that grows back takes writes. */
  private Optional<Turn> quorate() {
    return seen.cluster()
        .filter(
            turn ->
                turn.assessment().verdict() == Verdict.QUORATE && seen.goal().place().isKnown());
  }

  private Optional<LogOrder> order() {
    return running()
        .flatMap(
            of ->
                quorate()
                    .flatMap(
                        turn ->
                            turn.record()
                                .lastKnown()
                                .clusterId()
                                .map(
                                    id ->
                                        new LogOrder(
                                            seen.at(),
                                            of.timeline(),
                                            id,
                                            of.revision(),
                                            seen.every().orElseThrow(),
                                            members(turn)))));
  }

  /** The leader first, which has each revision soonest. */
  private static Map<String, URI> members(Turn turn) {
    Map<String, URI> members = new LinkedHashMap<>();
    turn.assessment().voters().stream()
        .sorted(
            Comparator.comparing(
                voter -> !turn.assessment().leader().equals(Optional.of(voter.id()))))
        .forEach(
            voter -> members.put(voter.name(), turn.observation().goal().clientUrl(voter.name())));
    return members;
  }

  /** Without a quorum, a pod stays: it may have revisions that no disk has. */
  private boolean isUseless(LogPod pod) {
    return !isOfChain(pod)
        || isBeingForced()
        || pod.state() != LogPod.State.UNDER_WAY
        || quorate()
            .filter(
                turn ->
                    pod.outdated()
                        || isSilent(pod)
                        || !pod.members().equals(members(turn).keySet())
                        || hasLasted(pod.createdAt(), LONGEST_POD))
            .isPresent();
  }

  /**
   * The survivor keeps the cluster id and uses revisions again, so a pod could mix two timelines.
   */
  private boolean isBeingForced() {
    return seen.cluster()
        .flatMap(turn -> Incidents.rebuilding(turn.record()))
        .flatMap(Incident::plan)
        .filter(plan -> plan.strategy() == Strategy.FORCE_NEW_CLUSTER)
        .isPresent();
  }

  private boolean isSilent(LogPod pod) {
    return !pod.progress().isKnown()
        && hasLasted(pod.createdAt(), SILENCE)
        && hasLasted(chain.orElseThrow().completeAt(), SILENCE);
  }

  private boolean hasLasted(Instant since, Duration time) {
    return !seen.at().isBefore(since.plus(time));
  }
}
