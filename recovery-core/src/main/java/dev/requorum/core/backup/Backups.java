package dev.requorum.core.backup;

import dev.requorum.core.backup.BackupDecision.Act;
import dev.requorum.core.backup.BackupDecision.Await;
import dev.requorum.core.backup.BackupDecision.CompleteStart;
import dev.requorum.core.backup.BackupDecision.Discard;
import dev.requorum.core.backup.BackupDecision.Idle;
import dev.requorum.core.backup.BackupDecision.Start;
import dev.requorum.core.backup.BackupRequest.Answer;
import dev.requorum.core.backup.BackupRequest.Phase;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.downgrade.Downgrade;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupTry.Failed;
import dev.requorum.ports.backup.BackupTry.Progress;
import dev.requorum.ports.backup.BackupTry.Running;
import dev.requorum.ports.backup.BackupTry.Starting;
import dev.requorum.ports.backup.BackupTry.Stored;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides the next step of a cluster's backups, on schedule and on request, with one try at a time.
 *
 * <p>A backup counts from the moment that it is in the record. {@link TryResult} says when a try
 * has stored one, and when it has failed. A failed try is repeated after a pause ({@link
 * BackupSchedule#retry}). If an evicted pod is gone before its result was seen, nothing is
 * recorded, and a backup that is due starts again at once. A try is discarded only when the stored
 * record has its result and its requests have theirs, so another operator can continue at any
 * moment.
 *
 * <p>No backup begins without a quorum, or in an incident before the survivor serves, and nothing
 * here deletes one.
 */
public final class Backups {

  private static final Duration SHORTEST_LIMIT = Duration.ofHours(1);

  /** Most tries end sooner, and their steps are not worth a write of the status. */
  private static final Duration QUIET = Duration.ofSeconds(10);

  private final BackupObservation seen;
  private final BackupGoal goal;
  private final BackupSchedule schedule;
  private final List<Answer> answers = new ArrayList<>();
  private final List<Announcement> warnings = new ArrayList<>();
  private BackupRecord record;
  private Optional<String> step = Optional.empty();

  private Backups(BackupObservation seen, BackupRecord stored) {
    this.seen = seen;
    this.goal = seen.goal();
    this.schedule = new BackupSchedule(goal.uid(), goal.every());
    this.record = stored;
  }

  /** Returns the next step. The record must be one that is stored, not one that is about to be. */
  public static BackupDecision decide(BackupObservation seen, BackupRecord stored) {
    return new Backups(seen, stored).decide();
  }

  private BackupDecision decide() {
    goal.place().value().ifPresent(this::review);
    plan();
    Act act =
        seen.current()
            .value()
            .map(found -> found.map(this::follow).orElseGet(this::begin))
            .orElseGet(Idle::new);
    return new BackupDecision(record, act, answers, warnings, step);
  }

  /**
   * Brings the remembered backups up to date. The next backup is due at once if a rebuild found one
   * unusable, after a requested restore, if a downgrade waits for it, or if backups were just
   * turned on again or got another place.
   */
  private void review(BackupPlace place) {
    int before = record.backups().size();
    record = RememberedBackups.reviewed(record, place, seen.cluster().map(Turn::record));
    boolean forgot = record.backups().size() < before;
    boolean moved =
        record.failures() == 0 && record.newest().filter(one -> one.isOutside(place)).isPresent();
    boolean resumed = record.newest().isPresent() && record.nextAt().isEmpty();
    if (resumed
        || ((forgot || moved || wentBack() || downgradeWaits()) && !record.isDue(seen.at()))) {
      record = record.dueAt(seen.at());
    }
  }

  /** Until there is a new backup, the newest one in the bucket has what a human has discarded. */
  private boolean wentBack() {
    long newest = record.newest().map(one -> one.backup().revision()).orElse(0L);
    return record.failures() == 0
        && seen.cluster()
            .flatMap(turn -> turn.record().incident())
            .filter(incident -> incident.request().isPresent() && !incident.ongoing())
            .flatMap(Incident::dataLoss)
            .filter(loss -> newest < loss.retainedRevision() + loss.revisionBump())
            .isPresent();
  }

  private boolean downgradeWaits() {
    return record.failures() == 0
        && seen.cluster().flatMap(Downgrade::of).filter(one -> one.needsBackup(record)).isPresent();
  }

  /** Plans the next backup if none is planned yet, or the interval became shorter. */
  private void plan() {
    Instant now = seen.at();
    if (record.nextAt().orElse(Instant.MAX).isAfter(now.plus(goal.every()))) {
      record = record.dueAt(record.newest().isEmpty() ? schedule.first(now) : schedule.next(now));
    }
    boolean moveWaits =
        record.newest().isEmpty() && seen.cluster().filter(BackupMembers::areMoving).isPresent();
    if (moveWaits && record.failures() == 0 && !record.isDue(now)) {
      record = record.dueAt(now);
    }
  }

  private Act begin() {
    List<BackupRequest> waiting = failOrphans(seen.requests());
    if (waiting.isEmpty() && !record.isDue(seen.at())) {
      return new Idle();
    }
    Optional<String> obstacle = goal.place().why().or(seen::refusal);
    if (obstacle.isPresent()) {
      fail("refused-" + seen.at().getEpochSecond(), obstacle.get());
      report(waiting);
      return new Idle();
    }
    Optional<BackupMembers> members = seen.cluster().flatMap(BackupMembers::of);
    if (members.isEmpty()) {
      answer(
          waiting,
          Phase.PENDING,
          "waiting until the cluster has a quorum and no recovery is under way");
      return new Idle();
    }
    return new Start(order(members.get(), waiting));
  }

  /**
   * Of requests that no try serves, those that were running have failed: each is tried once.
   * Returns the others.
   */
  private List<BackupRequest> failOrphans(List<BackupRequest> unserved) {
    answer(
        unserved.stream().filter(BackupRequest::running).toList(),
        Phase.FAILED,
        "its pod was deleted before it ended");
    return unserved.stream().filter(request -> !request.running()).toList();
  }

  private BackupOrder order(BackupMembers members, List<BackupRequest> waiting) {
    BackupPlace place = goal.place().value().orElseThrow();
    Optional<String> timeline = seen.cluster().map(goal::timeline);
    return new BackupOrder(
        seen.at(),
        place,
        goal.retention(),
        Collections.max(List.of(goal.every().multipliedBy(2), SHORTEST_LIMIT)),
        members.voters(),
        members.sources(),
        members.databaseBytes(),
        waiting.stream().map(BackupRequest::id).toList(),
        timeline,
        seen.logCheck()
            .filter(
                check ->
                    check.former().timeline().equals(timeline)
                        && !check.former().isOutside(place)));
  }

  private Act follow(BackupTry pod) {
    Set<String> ids = Set.copyOf(pod.requests());
    answer(
        failOrphans(requests(request -> !ids.contains(request.id()))),
        Phase.PENDING,
        "waiting for another backup to end");
    List<BackupRequest> served = requests(request -> ids.contains(request.id()));
    if (record.lastTry().equals(Optional.of(pod.uid()))) {
      if (served.isEmpty()) {
        return new Discard(pod.uid());
      }
      report(served);
      return new Await();
    }
    Progress progress = TryResult.of(pod, seen);
    if (progress instanceof Starting starting) {
      answer(served, Phase.RUNNING, TryResult.inWords(starting));
      return new CompleteStart(pod.uid());
    }
    if (progress instanceof Running running) {
      answer(served, Phase.RUNNING, running.step());
      step =
          Optional.of(running.step()).filter(any -> seen.at().isAfter(pod.createdAt().plus(QUIET)));
    } else if (progress instanceof Stored stored) {
      succeed(pod, stored);
      report(served);
    } else if (progress instanceof Failed failed) {
      fail(pod.uid(), failed.why());
      report(served);
    }
    return new Await();
  }

  private void succeed(BackupTry pod, Stored result) {
    StoredBackup backup =
        pod.place().or(goal.place()::value).map(result.backup()::at).orElse(result.backup());
    record =
        new BackupRecord(
            RememberedBackups.adding(backup, record),
            Optional.of(schedule.next(seen.at())),
            0,
            result.notDeleted(),
            Optional.of(pod.uid()));
    BackupCondition.warning(backup)
        .ifPresent(found -> warn("backup-", found.reason(), found.message()));
    BackupCondition.warningOfLog(backup)
        .ifPresent(found -> warn("log-", found.reason(), found.message()));
  }

  /** Only a backup that is due is tried again. A failed request leaves the schedule as it is. */
  private void fail(String uid, String why) {
    int failures = record.failures() + 1;
    Optional<Instant> next =
        record.isDue(seen.at())
            ? Optional.of(schedule.retry(seen.at(), failures))
            : record.nextAt();
    record = new BackupRecord(record.backups(), next, failures, Optional.of(why), Optional.of(uid));
  }

  /** Gives the result of the last try to its requests, and warns if it failed. */
  private void report(List<BackupRequest> served) {
    if (record.failures() > 0) {
      answer(served, Phase.FAILED, record.failure().orElse(""));
      warn("backup-", Reason.BACKUP_FAILED, BackupCondition.message(record));
    } else if (record.newest().isPresent()) {
      served.forEach(request -> answers.add(request.answer(record.newest().get())));
    } else {
      answer(served, Phase.FAILED, "a rebuild could not use its backup");
    }
  }

  private void warn(String topic, Reason reason, String message) {
    warnings.add(
        new Announcement(topic + record.lastTry().orElseThrow(), true, reason, message, seen.at()));
  }

  private List<BackupRequest> requests(Predicate<BackupRequest> which) {
    return seen.requests().stream().filter(which).toList();
  }

  private void answer(List<BackupRequest> requests, Phase phase, String message) {
    requests.forEach(request -> answers.add(request.answer(phase, message)));
  }
}
