package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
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
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides the next step of a cluster's continuous log.
 *
 * <p>A log begins with a backup that is taken for it. It ends with another place for backups, or if
 * its pod finds a gap, and then begins again. After a rebuild it goes on at once, in another
 * timeline ({@link ChainStart}). Any number of pods may store it one after the other or at once:
 * each starts at the last revision that is on record.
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

  private static final String WAITING = "waiting for a backup to begin with";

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
    seen.pod().filter(this::isOfChain).ifPresent(this::listen);
    Optional<String> timeline = seen.cluster().map(seen.goal()::timeline);
    Optional<String> location = seen.goal().place().value().map(BackupPlace::location);
    if (timeline.isPresent() && location.isPresent()) {
      followRebuild(timeline.get());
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

  /**
   * A pod that has left a gap goes on while the next backup is made. On a busy cluster, a new one
   * would be too far behind that backup again. One look without an answer does not change that.
   */
  private boolean bridges(LogPod pod) {
    return (pod.gap().isPresent() || !pod.progress().isKnown())
        && pod.state() == LogPod.State.UNDER_WAY
        && !pod.outdated()
        && chain.map(Chain::timeline).equals(Optional.of(pod.timeline()))
        && seen.cluster().map(seen.goal()::timeline).stream().allMatch(pod.timeline()::equals)
        && seen.goal()
            .place()
            .value()
            .map(BackupPlace::location)
            .equals(chain.map(Chain::location));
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
    Optional<LogProgress> progress = pod.gap().map(LogGap::since).or(pod.progress()::value);
    trouble =
        pod.progress()
            .why()
            .filter(any -> pod.state() == LogPod.State.GONE || isSilent(pod))
            .or(() -> progress.map(LogProgress::trouble).orElse(trouble));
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
        isCalm()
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
                  false,
                  before.additions()));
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
        .filter(one -> one.start().filter(start -> !start.linked()).isPresent())
        .filter(
            one -> seen.backups().backups().stream().noneMatch(backup -> continues(one, backup)))
        .isPresent();
  }

  private boolean isCalm() {
    return seen.cluster().flatMap(turn -> turn.record().ongoing()).isEmpty();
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
      trouble = Optional.of(WAITING);
    }
    Optional<Backup> awaited =
        seen.backups()
            .newest()
            .filter(one -> isOf(one, timeline, location))
            .map(StoredBackup::backup)
            .filter(
                one -> snapshotDueAfter.filter(due -> !one.takenAt().isBefore(due)).isPresent());
    if (lacksBackup()) {
      trouble = trouble.or(() -> Optional.of(WAITING));
    } else if (awaited.isPresent() && running().isPresent()) {
      chain = chain.map(one -> ChainStart.withBackup(one, awaited.get()));
      snapshotDueAfter = Optional.empty();
      trouble = trouble.filter(why -> !why.equals(WAITING));
    } else if (awaited.isPresent() && seen.pod().stream().allMatch(this::bridges)) {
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
                    true,
                    one.additions()));
    snapshotDueAfter = Optional.of(seen.at());
    trouble = Optional.of("it begins again with a backup, because " + why);
  }

  /** A linked log lets the members join first. After a rebuild, earlier failures cause no pause. */
  private BackupRecord backups() {
    BackupRecord backups = seen.backups();
    Instant latest =
        seen.at().plus(backups.failures() == 0 || rebuilt ? Duration.ZERO : AFTER_FAILURE);
    boolean canWait = !isCalm() && trouble.isEmpty() && running().flatMap(Chain::start).isPresent();
    return snapshotDueAfter.isPresent() && !canWait && !backups.isDue(latest)
        ? backups.dueAt(latest)
        : backups;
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
                                                members(turn))
                                            .withStart(ChainStart.toStore(of)))));
  }

  /** The leader first, because it runs. The pod follows it only if no other member answers. */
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
    return !(isOfChain(pod) || bridges(pod))
        || isBeingForced()
        || pod.state() != LogPod.State.UNDER_WAY
        || quorate()
            .filter(
                turn ->
                    pod.outdated()
                        || isSilent(pod)
                        || needsOtherMembers(pod, turn)
                        || hasLasted(pod.createdAt(), LONGEST_POD))
            .isPresent();
  }

  /**
   * A new pod takes seconds to start. So one that can go on stays while members join after a
   * rebuild, and while a backup is awaited.
   */
  private boolean needsOtherMembers(LogPod pod, Turn turn) {
    Set<String> up = turn.assessment().up().stream().map(Voter::name).collect(Collectors.toSet());
    boolean stays = (!isCalm() || snapshotDueAfter.isPresent()) && up.containsAll(pod.members());
    return !stays && !pod.members().equals(members(turn).keySet());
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
