package dev.requorum.resources.backup;

import static dev.requorum.resources.status.Finding.Type.LOG_CURRENT;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.backup.AuthenticationBackup;
import dev.requorum.core.backup.ContinuousLog;
import dev.requorum.core.backup.LogCondition;
import dev.requorum.core.backup.LogDecision;
import dev.requorum.core.backup.LogEngine;
import dev.requorum.core.backup.LogObservation;
import dev.requorum.core.backup.MissingMoments;
import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.backup.BackupPodSettings;
import dev.requorum.fabric8.backup.Fabric8LogPods;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.validation.Times;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Connects the {@link LogEngine} with the manifests of all clusters, and with their status. */
final class ClusterLogs {
  private final KubernetesClient client;
  private final String image;
  private final InstantSource clock;

  /** The uids of the clusters whose log needs no look yet. */
  private final Cache<String, Boolean> seen =
      CacheBuilder.newBuilder().expireAfterWrite(ContinuousLog.LOOK_EVERY).build();

  ClusterLogs(KubernetesClient client, String image, InstantSource clock) {
    this.client = client;
    this.image = image;
    this.clock = clock;
  }

  boolean isDue(EtcdCluster cluster) {
    return cluster.logRecord().isPresent() && seen.getIfPresent(cluster.uid()) == null;
  }

  void stop(EtcdCluster cluster, BackupPodSettings settings) {
    if (cluster.logRecord().isPresent()) {
      engine(settings, Optional.empty()).stop(cluster.ref());
    }
  }

  LogDecision turn(
      ManifestBackups asked,
      BackupPodSettings settings,
      BackupRecord backups,
      Optional<Turn> members) {
    EtcdCluster cluster = asked.cluster();
    Optional<Duration> every = asked.asked().logEvery();
    LogDecision decision =
        engine(settings, every)
            .turn(asked.goal(), every, backups, record(cluster, backups), members);
    seen.put(cluster.uid(), true);
    return decision;
  }

  private static Optional<LogRecord> record(EtcdCluster cluster, BackupRecord backups) {
    return cluster
        .condition("AuthenticationOn")
        .filter(one -> "True".equals(one.getStatus()))
        .flatMap(on -> Times.instant(on.getLastTransitionTime()))
        .flatMap(
            since ->
                cluster.logRecord().map(log -> AuthenticationBackup.demand(log, backups, since)))
        .or(cluster::logRecord);
  }

  /** Says whether the log keeps up, by these records. */
  void describe(
      ManifestBackups asked,
      BackupRecord backups,
      Optional<LogRecord> log,
      Optional<Turn> members,
      StatusReport report) {
    Optional<Duration> every = asked.asked().logEvery();
    if (every.isEmpty()) {
      return;
    }
    var now =
        new LogObservation(
            clock.instant(),
            asked.goal(),
            every,
            backups,
            members,
            Optional.empty(),
            Optional.empty());
    LogCondition condition = LogCondition.of(now, log.orElseGet(LogRecord::empty));
    Reason reason = condition.reason();
    report.set(
        reason == Reason.LOG_UNCONFIRMED
            ? LOG_CURRENT.is(Finding.Truth.UNKNOWN, reason, condition.message())
            : LOG_CURRENT.is(reason == Reason.LOG_CURRENT, reason, condition.message()));
  }

  /** Makes one Event each time that the log falls behind. */
  static void warn(EtcdCluster cluster, StatusReport report) {
    report
        .finding(LOG_CURRENT)
        .filter(
            now ->
                now.reason() == Reason.LOG_BEHIND
                    && !LOG_CURRENT.reasonIn(cluster).equals(Optional.of(Reason.LOG_BEHIND)))
        .ifPresent(
            now ->
                report.warn(
                    "log-behind-" + cluster.getMetadata().getResourceVersion(),
                    now.reason(),
                    now.message()));
  }

  /** Makes one Event each time that the log has begun again. */
  static void warnOfGap(EtcdCluster cluster, LogDecision decision, StatusReport report) {
    MissingMoments.between(
            cluster.logRecord().orElseGet(LogRecord::empty),
            decision.next().orElseGet(LogRecord::empty))
        .ifPresent(
            message ->
                report.warn(
                    "log-gap-" + Integer.toHexString(message.hashCode()),
                    Reason.LOG_INTERRUPTED,
                    message));
  }

  private LogEngine engine(BackupPodSettings settings, Optional<Duration> every) {
    return new LogEngine(
        new Fabric8LogPods(client, image, settings, every.orElse(Duration.ZERO), clock), clock);
  }
}
