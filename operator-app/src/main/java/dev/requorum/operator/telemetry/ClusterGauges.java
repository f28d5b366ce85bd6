package dev.requorum.operator.telemetry;

import dev.requorum.core.backup.BackupCondition;
import dev.requorum.core.backup.LogProofs;
import dev.requorum.core.database.DiskSpeed;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.HashCheck;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.backup.ClusterBackups;
import dev.requorum.resources.database.UpkeepAsked;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The gauges of all clusters in one scrape. Between scrapes they take no memory. */
final class ClusterGauges implements MultiCollector {

  /** What is kept of the last look at a cluster. The leader is the last one that was seen. */
  record Look(RecoveryRecord record, boolean blocked, EtcdView etcd, Optional<MemberId> leader) {}

  private final Instant now;
  private final Map<String, GaugeSnapshot.Builder> gauges = new TreeMap<>();

  /** Of the cluster that is being measured. */
  private Labels labels = Labels.EMPTY;

  ClusterGauges(Instant now) {
    this.now = now;
  }

  /** A cluster that the operator leaves alone may have no look. */
  void measure(
      EtcdCluster cluster,
      Optional<Look> look,
      Optional<Instant> certificatesEnd,
      Map<String, DiskSpeed> disks) {
    labels = Labels.of("namespace", cluster.namespace(), "name", cluster.name());
    look.ifPresent(last -> recovery(last.record(), last.blocked()));
    look.ifPresent(last -> members(last.etcd()));
    disks.forEach(this::disk);
    manifest(cluster);
    corruption(cluster, look);
    conditions(cluster, look.filter(last -> last.record().lastKnown().bootstrapped()).isPresent());
    add(
        "requorum_certificate_expiration_timestamp_seconds",
        "When the first certificate of the cluster ends, in seconds since 1970",
        certificatesEnd.map(Instant::getEpochSecond));
  }

  private void recovery(RecoveryRecord record, boolean blocked) {
    for (Phase phase : Phase.values()) {
      boolean isNow = record.incident().filter(incident -> incident.phase() == phase).isPresent();
      String help = "1 for the phase of the cluster's incident, else 0";
      add("requorum_recovery_phase", help, isNow ? 1 : 0, "phase", phase.word());
    }
    add("requorum_recovery_attempts", "Rebuilds since the cluster was created", record.attempts());
    add(
        "requorum_recovery_blocked",
        "1 while a recovery waits for a human, else 0",
        blocked ? 1 : 0);
    Instant began = record.ongoing().map(Incident::detectedAt).orElse(now);
    double age = Duration.between(began, now).toMillis() / 1e3;
    add("requorum_recovery_loss_seconds", "Seconds since the incident began; 0 after its end", age);
    long losses = record.incidents().filter(Incident::unacknowledged).count();
    add("requorum_data_loss_unacknowledged", "Incidents with an unacknowledged data loss", losses);
  }

  private void members(EtcdView etcd) {
    var answers = answers(etcd).toList();
    long voters = answers.stream().filter(member -> !member.learner()).count();
    add("requorum_members_answering", "Voters that answer", voters);
    var revision = answers.stream().map(MemberStatus::revision).max(Long::compare);
    add("requorum_revision", "The highest revision of a member", revision);
    etcd.answers().keySet().forEach(name -> etcd.status(name).ifPresent(is -> database(name, is)));
  }

  static Stream<MemberStatus> answers(EtcdView etcd) {
    return etcd.answers().values().stream().flatMap(answer -> answer.status().value().stream());
  }

  private void database(String name, MemberStatus status) {
    String[] member = {"member", name};
    add("requorum_database_size_bytes", "The size of a member's database", status.dbSize(), member);
    String inUse = "How much of a member's database is not free";
    add("requorum_database_in_use_bytes", inUse, status.dbSizeInUse(), member);
  }

  private void disk(String name, DiskSpeed speed) {
    String[] member = {"member", name};
    add(
        "requorum_disk_fsync_seconds",
        "How long the slowest tenth of a member's writes to its WAL took at least",
        speed.fsync(),
        member);
    add(
        "requorum_disk_commit_seconds",
        "The same for the commits of its database",
        speed.commit(),
        member);
  }

  private void manifest(EtcdCluster cluster) {
    add("requorum_paused", "1 while the cluster is paused, else 0", cluster.paused() ? 1 : 0);
    Optional<Integer> size = Optional.ofNullable(cluster.getSpec()).map(spec -> spec.size);
    add("requorum_members_desired", "The size in the manifest", size);
    long quota = UpkeepAsked.quota(cluster).bytes();
    add("requorum_database_quota_bytes", "The size at which etcd refuses writes", quota);
    ClusterBackups.condition(cluster, now).ifPresent(one -> backups(cluster.backupRecord(), one));
    cluster.logRecord().ifPresent(log -> log(log, cluster));
  }

  private void backups(BackupRecord record, BackupCondition condition) {
    add(
        "requorum_backup_timestamp_seconds",
        "When the newest backup was taken, in seconds since 1970; 0 if there is none",
        record.newest().map(one -> one.backup().takenAt().getEpochSecond()).orElse(0L));
    add("requorum_backup_failures", "Tries that failed since the newest backup", record.failures());
    add(
        "requorum_backup_overdue",
        "1 if there should be a newer backup, else 0",
        condition.overdue() ? 1 : 0);
  }

  private void log(LogRecord log, EtcdCluster cluster) {
    add(
        "requorum_log_overdue_seconds",
        "For how long a write may have waited for the log, beyond continuous.every",
        ClusterBackups.logOverdue(cluster, log, now).map(Duration::toSeconds));
    add(
        "requorum_log_complete_timestamp_seconds",
        "All writes before this time are proven to be stored, in seconds since 1970; 0 before the log has begun",
        log.chain().map(one -> one.completeAt().getEpochSecond()).orElse(0L));
    add(
        "requorum_log_since_timestamp_seconds",
        "From this time on, a cluster can start from any moment, in seconds since 1970",
        log.chain().map(one -> one.since().getEpochSecond()));
    add(
        "requorum_log_revision",
        "The last revision that is proven to be stored",
        log.chain().map(LogRecord.Chain::revision));
    add(
        "requorum_log_proven_timestamp_seconds",
        "The time of the last backup that replayed the log and got its own data, in seconds since 1970",
        log.proven().map(one -> one.at().getEpochSecond()));
    add(
        "requorum_log_proof_failing",
        "1 if the newest backup found the log broken, or the last two could not prove it, else 0",
        LogProofs.areFailing(cluster.backupRecord()) ? 1 : 0);
  }

  private void corruption(EtcdCluster cluster, Optional<Look> look) {
    boolean alarm =
        look.stream()
            .flatMap(last -> answers(last.etcd()))
            .anyMatch(MemberStatus::suspectsCorruption);
    Optional<HashCheck> check = look.flatMap(last -> last.record().hashCheck());
    Instant backedUp =
        cluster.backupRecord().newest().map(one -> one.backup().takenAt()).orElse(Instant.MIN);
    boolean checkedSince =
        check
            .filter(one -> one.complete() && one.times() > 0 && one.at().isAfter(backedUp))
            .isPresent();
    boolean differ =
        check.filter(one -> !one.differing().isEmpty()).isPresent()
            || (!checkedSince && ClusterBackups.foundCorruptMember(cluster));
    add(
        "requorum_corruption_found",
        "1 if etcd has the alarm CORRUPT, or a comparison found different data, else 0",
        alarm || differ ? 1 : 0);
  }

  private void conditions(EtcdCluster cluster, boolean bootstrapped) {
    if (bootstrapped) {
      var quorum = has(cluster, "Available", Reason.QUORATE, Reason.ALARM_RAISED);
      add("requorum_quorum", "1 if the operator sees a quorum, else 0", quorum);
    }
    add(
        "requorum_database_filling",
        "1 if the database is nearly full or soon will be, else 0",
        has(cluster, "SpaceLeft", Reason.DATABASE_FILLING, Reason.VOLUME_FULL));
    add(
        "requorum_disk_slow",
        "1 if a member has a slow disk, else 0",
        has(cluster, "DisksFast", Reason.DISK_SLOW));
    add(
        "requorum_manifest_refused",
        "1 if the manifest is not followed until a human corrects the cause, else 0",
        has(
            cluster,
            "Progressing",
            Reason.INVALID_SPEC,
            Reason.NAME_TAKEN,
            Reason.FOREIGN_MEMBERS,
            Reason.ACT_REFUSED,
            Reason.CERTIFICATE_NOT_ISSUED,
            Reason.COPIED_VOLUMES,
            Reason.VOLUMES_NOT_EXPANDED));
    add(
        "requorum_certificate_overdue",
        "1 if a certificate was not renewed in time, else 0",
        has(cluster, "CertificatesValid", Reason.CERTIFICATE_ENDING, Reason.CERTIFICATE_EXPIRED));
  }

  /** Empty if the cluster does not have this condition. */
  private static Optional<Integer> has(EtcdCluster cluster, String condition, Reason... reasons) {
    List<String> words = Stream.of(reasons).map(Reason::word).toList();
    return cluster.condition(condition).map(found -> words.contains(found.getReason()) ? 1 : 0);
  }

  private void add(String name, String help, Optional<? extends Number> value) {
    value.ifPresent(known -> add(name, help, known));
  }

  private void add(String name, String help, Number value, String... label) {
    Labels all = labels.merge(Labels.of(label));
    gauges
        .computeIfAbsent(name, any -> GaugeSnapshot.builder().name(name).help(help))
        .dataPoint(new GaugeSnapshot.GaugeDataPointSnapshot(value.doubleValue(), all, null));
  }

  @Override
  public MetricSnapshots collect() {
    return MetricSnapshots.of(
        gauges.values().stream().map(GaugeSnapshot.Builder::build).toArray(GaugeSnapshot[]::new));
  }
}
