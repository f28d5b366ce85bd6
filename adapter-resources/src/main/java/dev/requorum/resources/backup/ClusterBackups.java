package dev.requorum.resources.backup;

import static dev.requorum.resources.status.Finding.Type.BACKED_UP;

import dev.requorum.core.backup.BackupCondition;
import dev.requorum.core.backup.BackupEngine;
import dev.requorum.core.backup.BackupTurn;
import dev.requorum.core.backup.LogCondition;
import dev.requorum.core.backup.LogDecision;
import dev.requorum.core.backup.LogProofs;
import dev.requorum.core.backup.RestorableBackups;
import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.BackupSource;
import dev.requorum.fabric8.backup.BackupPodSettings;
import dev.requorum.fabric8.backup.Fabric8BackupPods;
import dev.requorum.fabric8.backup.Fabric8BackupSource;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.status.BackupStatus;
import dev.requorum.fabric8.status.BackupStatusMapper;
import dev.requorum.fabric8.status.LogStatus;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.SourceLogin;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.validation.BackupAsked;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Connects the {@link BackupEngine} with the manifests of all clusters, their status and their
 * EtcdBackups.
 *
 * <p>RBAC: that of {@link Fabric8BackupPods} and {@link ListingTemplate}; {@code etcdclusters},
 * {@code etcdbackups} get; {@code etcdbackups/status} patch.
 */
public final class ClusterBackups {

  private final ApiServer api;
  private final String image;
  private final TlsIdentities identities;
  private final Tokens tokens;
  private final InstantSource clock;
  private final BackupRequests requests;
  private final ClusterLogs logs;

  /**
   * Pods run the operator's image, and speak to members with the operator's certificate and token.
   */
  public ClusterBackups(
      KubernetesClient client,
      String image,
      TlsIdentities identities,
      Tokens tokens,
      InstantSource clock) {
    this.api = new ApiServer(client);
    this.image = image;
    this.identities = identities;
    this.tokens = tokens;
    this.clock = clock;
    this.requests = new BackupRequests(api, clock);
    this.logs = new ClusterLogs(client, image, clock);
  }

  /** By the stored record; empty if the manifest asks for no backups. */
  public static Optional<BackupCondition> condition(EtcdCluster cluster, Instant now) {
    return BackupAsked.by(cluster).map(asked -> new ManifestBackups(cluster, asked).condition(now));
  }

  /** See {@link LogCondition#overdue}. Empty if the manifest asks for no log. */
  public static Optional<Duration> logOverdue(EtcdCluster cluster, LogRecord log, Instant now) {
    return BackupAsked.by(cluster)
        .flatMap(BackupAsked::logEvery)
        .flatMap(every -> LogCondition.overdue(log, every, now));
  }

  /** Whether the newest backup did. False while backups are off, since none would correct it. */
  public static boolean foundCorruptMember(EtcdCluster cluster) {
    boolean on = cluster.getSpec() != null && cluster.getSpec().backup != null;
    return on
        && cluster
            .backupRecord()
            .newest()
            .filter(one -> !one.comparison().corruptMembers().isEmpty())
            .isPresent();
  }

  /** For the controller of EtcdBackups. */
  public Reconciler<EtcdBackup> reconciler() {
    return requests;
  }

  /** Starts a round of each cluster that an EtcdBackup names. */
  public EventSource<?, EtcdCluster> rounds() {
    return requests.open.rounds;
  }

  /** Offers the remembered backups to a rebuild, while the manifest has {@code spec.backup}. */
  public BackupSource source() {
    return new Fabric8BackupSource(api.client(), image, this::known);
  }

  private Optional<Fabric8BackupSource.Known> known(ClusterRef ref) {
    EtcdCluster cluster =
        api.find(EtcdCluster.class, ref.namespace(), ref.name())
            .orElseThrow(() -> new PortFailure("read EtcdCluster " + ref, "it does not exist"));
    // No rebuild acts while this record is unreadable.
    RecoveryRecord recovery = cluster.recordOrEmpty();
    return ManifestBackups.of(cluster)
        .map(
            asked ->
                new Fabric8BackupSource.Known(
                        cluster.backupRecord(),
                        asked.podSettings(identities, tokens),
                        RestorableBackups.of(cluster.backupRecord(), cluster.logRecord(), recovery),
                        cluster.logRecord().flatMap(LogRecord::chain))
                    .withStarts(
                        RestorableBackups.starts(
                            ref, cluster.uid(), cluster.backupRecord(), recovery)));
  }

  /** Whether {@link #reconcile} should be called, though no object of the cluster has changed. */
  public boolean isDue(EtcdCluster cluster) {
    Instant now = clock.instant();
    Optional<Reason> reason = condition(cluster, now).map(BackupCondition::reason);
    return reason.isPresent()
        && (requests.open.exist(cluster.ref())
            || cluster.backupRecord().isDue(now)
            || logs.isDue(cluster)
            || !reason.equals(BACKED_UP.reasonIn(cluster)));
  }

  /**
   * Takes a turn of the backups and of the log, and reports both. The report gets their age even if
   * a request fails.
   *
   * @param look asked only if the cluster has backups. Without a look, no backup begins
   * @param failed gets the failure of a request
   * @return empty if backups are off, or a request failed before their turn
   */
  public Optional<BackupTurn> reconcile(
      EtcdCluster cluster,
      Supplier<Optional<Turn>> look,
      StatusReport report,
      Consumer<PortFailure> failed) {
    Optional<BackupTurn> turn = Optional.empty();
    try {
      ManifestBackups asked = ManifestBackups.of(cluster).orElse(null);
      if (asked == null) {
        stop(cluster);
        return turn;
      }
      BackupRecord stored = cluster.backupRecord();
      stored.nextAt().ifPresent(planned -> report.set(finding(asked.condition(clock.instant()))));
      Optional<Turn> members = look.get();
      logs.describe(asked, stored, cluster.logRecord(), members, report);
      new ListingTemplate(api, image).keep(cluster);
      List<EtcdBackup> open = requests.open.of(cluster);
      turn = Optional.of(turn(asked, members, open, report));
      requests.answer(open, turn.get().decision().answers());
      afterTurn(asked, turn.get(), members, report);
    } catch (PortFailure e) {
      failed.accept(e);
    }
    ClusterLogs.warn(cluster, report);
    return turn;
  }

  private void stop(EtcdCluster cluster) {
    BackupPodSettings none = BackupPodSettings.of(cluster, new DestinationSpec());
    logs.stop(cluster, none);
    if (cluster.backupRecord().nextAt().isPresent()) {
      engine(none).stop(cluster.ref());
    }
  }

  private BackupTurn turn(
      ManifestBackups asked, Optional<Turn> members, List<EtcdBackup> open, StatusReport report) {
    EtcdCluster cluster = asked.cluster();
    BackupRecord stored = cluster.backupRecord();
    Supplier<Optional<SourceLogin>> login =
        () -> cluster.moving() ? SourceLogin.read(new ClusterApi(api, cluster)) : Optional.empty();
    BackupTurn turn =
        engine(asked.podSettings(identities, tokens, login))
            .turn(
                asked.goal(),
                stored,
                members,
                open.stream().map(BackupRequests::view).toList(),
                LogProofs.next(stored, cluster.logRecord(), asked.asked().logEvery()));
    report.set(finding(turn.condition())).backup(status(turn, turn.record(), cluster.logRecord()));
    turn.decision().warnings().forEach(one -> report.warn(one.key(), one.reason(), one.message()));
    return turn;
  }

  private void afterTurn(
      ManifestBackups asked, BackupTurn turn, Optional<Turn> members, StatusReport report) {
    if (turn.failure().isPresent()) {
      throw turn.failure().get();
    }
    if (turn.decision().isUnderWay()) {
      report.busy();
    }
    boolean logged =
        asked.asked().logEvery().isPresent() || asked.cluster().logRecord().isPresent();
    if (logged && !asked.cluster().moving()) {
      log(asked, turn, members, report);
    }
  }

  private void log(
      ManifestBackups asked, BackupTurn turn, Optional<Turn> members, StatusReport report) {
    BackupRecord backups = turn.record();
    LogDecision decision =
        logs.turn(asked, asked.podSettings(identities, tokens), backups, members);
    report.backup(status(turn, decision.backups(), decision.next()));
    logs.describe(asked, decision.backups(), decision.next(), members, report);
    ClusterLogs.warnOfGap(asked.cluster(), decision, report);
    if (decision.discard().isPresent() || !decision.backups().equals(backups)) {
      report.busy();
    }
  }

  private static BackupStatus status(
      BackupTurn turn, BackupRecord backups, Optional<LogRecord> log) {
    BackupStatus status = BackupStatusMapper.toStatus(backups);
    status.progress = turn.decision().progress().orElse(null);
    status.log = log.map(LogStatus::of).orElse(null);
    return status;
  }

  private BackupEngine engine(BackupPodSettings settings) {
    return new BackupEngine(new Fabric8BackupPods(api.client(), image, any -> settings), clock);
  }

  private static Finding finding(BackupCondition condition) {
    return BACKED_UP.is(condition.backedUp(), condition.reason(), condition.message());
  }
}
