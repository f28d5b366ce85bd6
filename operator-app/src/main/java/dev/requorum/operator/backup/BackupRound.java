package dev.requorum.operator.backup;

import static dev.requorum.operator.api.EtcdBackupStatus.FAILED;
import static dev.requorum.operator.api.EtcdBackupStatus.PENDING;
import static dev.requorum.operator.api.EtcdBackupStatus.RUNNING;

import dev.requorum.backup.BackupResult;
import dev.requorum.backup.Json;
import dev.requorum.core.engine.Turn;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.spec.BackupAsked;
import dev.requorum.operator.status.Finding;
import dev.requorum.operator.status.StatusReport;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView.State;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes the next step of a cluster's backups, on schedule and for EtcdBackups, with one pod at a
 * time. The result of a pod is stored in {@code status.backup} and in its EtcdBackups before the
 * pod is deleted, so another operator can continue at any moment.
 *
 * <p>No backup begins during an incident, and nothing here deletes one.
 */
final class BackupRound {

  private static final String NOT_NOW =
      "waiting until the cluster has a quorum and no recovery is under way";

  private final BackupTask task;
  private final BackupRequests requests;
  private final BackupAsked asked;
  private final Instant now;
  private final BackupSchedule schedule;
  private final BackupRecord record;

  BackupRound(BackupTask task, BackupRequests requests, BackupAsked asked, Instant now) {
    this.task = task;
    this.requests = requests;
    this.asked = asked;
    this.now = now.truncatedTo(ChronoUnit.SECONDS);
    this.schedule = new BackupSchedule(task.cluster().uid(), asked.every());
    this.record = BackupRecord.of(task.cluster()).copy();
  }

  /** Returns whether a backup is under way. */
  boolean run(Turn turn, StatusReport report) {
    // Nothing is planned yet, or the interval became shorter.
    if (record.nextAt().orElse(Instant.MAX).isAfter(now.plus(asked.every()))) {
      record.plan(record.status().latest == null ? schedule.first(now) : schedule.next(now));
    }
    List<EtcdBackup> open = requests.of(task.cluster().ref());
    Optional<Pod> pod = task.find();
    pod.ifPresent(found -> follow(found, open, report));
    boolean underWay = pod.isPresent() || begin(turn, open, report);
    if (underWay) {
      report.busy();
    }
    Reason reason = record.reason(now.minus(asked.every().multipliedBy(2)));
    report.set(Finding.Type.BACKED_UP.is(reason == Reason.BACKED_UP, reason, record.message()));
    report.backup(record.status());
    return underWay;
  }

  private boolean begin(Turn turn, List<EtcdBackup> open, StatusReport report) {
    List<EtcdBackup> waiting = new ArrayList<>();
    for (EtcdBackup request : open) {
      if (BackupRequests.isIn(RUNNING, request)) {
        requests.tell(request, FAILED, "its pod was deleted before it ended");
      } else {
        waiting.add(request);
      }
    }
    if (waiting.isEmpty() && !record.isDue(now)) {
      return false;
    }
    Optional<BackupMembers> members = BackupMembers.of(turn);
    if (members.isEmpty()) {
      waiting.forEach(request -> requests.tell(request, PENDING, NOT_NOW));
      return false;
    }
    try {
      task.start(asked, members.get(), waiting, now);
      return true;
    } catch (PortRefusal e) {
      fail("refused-" + now.getEpochSecond(), String.valueOf(e.getMessage()));
      end(waiting, report);
      return false;
    }
  }

  private void follow(Pod pod, List<EtcdBackup> open, StatusReport report) {
    List<EtcdBackup> served = new ArrayList<>();
    for (EtcdBackup request : open) {
      if (BackupTask.isFor(request, pod)) {
        served.add(request);
      } else {
        requests.tell(request, PENDING, "waiting for another backup to end");
      }
    }
    boolean recorded = pod.getMetadata().getUid().equals(record.status().pod);
    if (recorded && served.isEmpty()) {
      task.api().deleteAtOnce(pod);
      return;
    }
    BackupTask.Progress progress = task.progress(pod, now);
    if (progress.state() == State.UNDER_WAY) {
      task.identify(pod);
      served.forEach(request -> requests.tell(request, RUNNING, progress.words()));
      return;
    }
    if (!recorded) {
      record(pod.getMetadata().getUid(), progress);
    }
    end(served, report);
  }

  private void record(String podUid, BackupTask.Progress end) {
    if (end.state() != State.SUCCEEDED) {
      fail(podUid, end.words());
      return;
    }
    try {
      record.succeed(podUid, Json.read(end.words(), BackupResult.class));
      record.plan(schedule.next(now));
    } catch (IOException e) {
      fail(podUid, "the pod does not say what it stored: " + e.getMessage());
    }
  }

  /** If this backup was not on schedule, the next one on schedule is the next try. */
  private void fail(String podUid, String why) {
    record.fail(podUid, why);
    if (record.isDue(now)) {
      record.plan(schedule.retry(now, record.failures()));
    }
  }

  private void end(List<EtcdBackup> served, StatusReport report) {
    if (record.failures() > 0) {
      served.forEach(request -> requests.tell(request, FAILED, record.status().failure));
      report.warn("backup-" + record.status().pod, Reason.BACKUP_FAILED, record.message());
    } else {
      served.forEach(request -> requests.succeed(request, record.status().latest));
    }
  }
}
