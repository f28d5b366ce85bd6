package dev.requorum.operator.backup;

import com.google.common.base.Strings;
import dev.requorum.core.backup.BackupAge;
import dev.requorum.operator.api.BackupStatus;
import dev.requorum.operator.api.DestinationSpec;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.spec.Times;
import dev.requorum.operator.status.Finding;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.task.StoreResult;
import dev.requorum.programs.backup.Json;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Reads, changes and explains {@code status.backup}. */
record BackupRecord(BackupStatus status) {

  static BackupRecord of(EtcdCluster cluster) {
    BackupStatus stored = cluster.getStatus() == null ? null : cluster.getStatus().backup;
    return new BackupRecord(stored == null ? new BackupStatus() : stored);
  }

  /** Only a copy may be changed, because the cluster is in the cache of a watch. */
  BackupRecord copy() {
    return new BackupRecord(Serialization.clone(status));
  }

  RememberedBackups remembered() {
    return new RememberedBackups(status);
  }

  /**
   * Brings the remembered backups up to date. The next backup is due at once if a rebuild found one
   * unusable, or if backups were just turned on again or got another place.
   */
  void review(DestinationSpec destination, RecoveryRecord recovery, Instant now) {
    remembered().locate(destination);
    Optional<Incident> rebuilt = recovery.incident().filter(one -> one.dataLoss().isPresent());
    boolean forgot = rebuilt.isPresent() && remembered().forget(rebuilt.get()::isUnusable);
    boolean moved = failures() == 0 && remembered().wereMoved(destination);
    boolean resumed = status.latest != null && status.nextAt == null;
    if (resumed || ((forgot || moved) && !isDue(now))) {
      plan(now);
    }
  }

  Optional<Instant> takenAt() {
    return status.latest == null ? Optional.empty() : Times.instant(status.latest.takenAt);
  }

  Optional<Instant> nextAt() {
    return Times.instant(status.nextAt);
  }

  boolean isDue(Instant now) {
    return !now.isBefore(nextAt().orElse(now));
  }

  int failures() {
    return status.failures == null ? 0 : status.failures;
  }

  void plan(Instant next) {
    status.nextAt = next.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  void succeed(String podUid, String json, BackupPlace place) throws IOException {
    var result = Json.read(json, StoreResult.class);
    BackupStatus.Stored stored = new BackupStatus.Stored();
    stored.file = result.backup().file();
    stored.takenAt = result.backup().takenAt().toString();
    stored.revision = result.backup().revision();
    stored.etcdVersion = result.backup().etcdVersion();
    stored.bytes = result.backup().fileBytes();
    stored.databaseBytes = result.backup().databaseBytes();
    stored.notCompared = Strings.emptyToNull(result.backup().notCompared());
    stored.mayBeWrong = result.mayBeWrong() ? true : null;
    List<String> corrupt = result.backup().corruptMembers();
    stored.corruptMembers = corrupt.isEmpty() ? null : corrupt;
    stored.destination = place.fields();
    remembered().add(stored);
    status.failures = null;
    status.failure = Strings.emptyToNull(result.notDeleted());
    status.pod = podUid;
  }

  void fail(String podUid, String why) {
    status.failures = failures() + 1;
    status.failure = why;
    status.pod = podUid;
  }

  /** Until a backup is planned, one is due since the cluster was created. */
  BackupAge age(EtcdCluster cluster, Duration every) {
    Instant due =
        nextAt()
            .or(() -> Times.instant(cluster.getMetadata().getCreationTimestamp()))
            .orElse(Instant.EPOCH);
    return new BackupAge(every, takenAt(), due, failures() > 0);
  }

  Finding finding(EtcdCluster cluster, Duration every, Instant now) {
    BackupAge age = age(cluster, every);
    boolean counts = age.isRecent(now);
    Finding usual = Finding.Type.BACKED_UP.is(counts, age.reason(now), message());
    return counts && failures() == 0 ? warning().orElse(usual) : usual;
  }

  boolean foundCorruptMember() {
    return status.latest != null && status.latest.corruptMembers != null;
  }

  /** What the comparison of the newest backup found; empty if it found nothing. */
  Optional<Finding> warning() {
    BackupStatus.Stored latest = status.latest;
    if (foundCorruptMember()) {
      String message =
          "At %s, the data of %s differed from that of the majority. The backup has the data of the majority, up to revision %d."
              .formatted(latest.takenAt, String.join(", ", latest.corruptMembers), latest.revision);
      return Optional.of(Finding.Type.BACKED_UP.is(true, Reason.MEMBER_CORRUPT, message));
    }
    if (latest != null && latest.notCompared != null) {
      String message =
          "The last backup is from %s and can be restored, but it was not compared: %s"
              .formatted(latest.takenAt, latest.notCompared);
      return Optional.of(Finding.Type.BACKED_UP.is(true, Reason.BACKUP_NOT_COMPARED, message));
    }
    return Optional.empty();
  }

  String message() {
    String last =
        status.latest == null
            ? "There is no backup yet. "
            : "The last backup is from %s, and has everything up to revision %d. "
                .formatted(status.latest.takenAt, status.latest.revision);
    if (failures() == 0) {
      String kept = status.failure == null ? "" : ". Old ones stay: " + status.failure;
      return last + "The next one is due at " + status.nextAt + kept;
    }
    String since = status.latest == null ? "" : "Since then ";
    String tries = failures() == 1 ? "1 try" : failures() + " tries";
    return last + since + tries + " failed: " + status.failure + ". Next try at " + status.nextAt;
  }
}
