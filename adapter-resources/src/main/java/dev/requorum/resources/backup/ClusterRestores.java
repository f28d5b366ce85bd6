package dev.requorum.resources.backup;

import dev.requorum.core.backup.Timelines;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.restore.RestoreAnswer;
import dev.requorum.core.restore.RestoreObservation;
import dev.requorum.core.restore.Restores;
import dev.requorum.fabric8.backup.BackupPodSettings;
import dev.requorum.fabric8.backup.RestoreCheckPod;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.restore.RestoreCheck;
import dev.requorum.ports.restore.RestorePoint;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdRestore;
import dev.requorum.resources.status.StatusReport;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Connects the EtcdRestores with {@link Restores}, the pods that check them, and the recovery
 * engine.
 *
 * <p>RBAC: that of {@link RestoreCheckPod}; {@code etcdclusters}, {@code etcdrestores} get; {@code
 * etcdrestores/status} patch.
 */
public final class ClusterRestores implements Reconciler<EtcdRestore> {
  private final ApiServer api;
  private final String image;
  private final OpenRequests<EtcdRestore> open;

  /** The clusters that may have a check, though its request is gone. */
  private final Set<ClusterRef> checked = ConcurrentHashMap.newKeySet();

  public ClusterRestores(KubernetesClient client, String image, InstantSource clock) {
    this.api = new ApiServer(client);
    this.image = image;
    this.open =
        new OpenRequests<>(
            EtcdRestore.class, api, clock, one -> new RestoreStatus(one).point().isPresent());
  }

  /** Once a restore has begun, its incident alone says what becomes of it. */
  @Override
  public UpdateControl<EtcdRestore> reconcile(EtcdRestore seen, Context<EtcdRestore> context) {
    RestoreStatus status = new RestoreStatus(seen);
    return open.notice(
        seen,
        cluster -> {
          if (cluster.recordOrEmpty().incidentOf(status.request()).isPresent()) {
            return Optional.empty();
          }
          return status.moment().isEmpty()
              ? Optional.of(EtcdRestore.INVALID_TIME)
              : ManifestBackups.obstacle(cluster);
        });
  }

  /** Starts a round of each cluster that an EtcdRestore names. */
  public EventSource<?, EtcdCluster> rounds() {
    return open.rounds;
  }

  /** Whether {@link #answer} should be called, though no object of the cluster has changed. */
  public boolean isDue(EtcdCluster cluster) {
    return open.exist(cluster.ref()) || checked.contains(cluster.ref());
  }

  /**
   * For the goal of the engine. An operator that has just started must not miss the request that is
   * being carried out.
   */
  public Fact<List<RestorePoint>> points(EtcdCluster cluster, RecoveryRecord record) {
    record
        .ongoing()
        .flatMap(Incident::request)
        .ifPresent(request -> open.expect(cluster.ref(), request.name()));
    return ApiServer.fact(
        () ->
            requests(cluster).stream()
                .filter(
                    status -> !status.hasBegun() || record.incidentOf(status.request()).isPresent())
                .flatMap(status -> status.point().stream())
                .toList());
  }

  private List<RestoreStatus> requests(EtcdCluster cluster) {
    return open.of(cluster).stream()
        .map(RestoreStatus::new)
        .filter(status -> status.moment().isPresent())
        .sorted(Comparator.comparing(RestoreStatus::createdAt))
        .toList();
  }

  /**
   * Says what becomes of each request after this turn, and starts and discards checks.
   *
   * @throws PortFailure if a request to Kubernetes failed
   */
  public void answer(EtcdCluster cluster, Turn turn, StatusReport report) {
    if (!isDue(cluster)) {
      return;
    }
    BackupPodSettings settings =
        ManifestBackups.of(cluster)
            .map(asked -> asked.podSettings(TlsIdentities.none(), Tokens.none()))
            .orElseGet(() -> BackupPodSettings.of(cluster, new DestinationSpec()));
    RestoreCheckPod pod = new RestoreCheckPod(api, image, cluster.ref(), settings);
    Optional<RestoreCheck> check = pod.find();
    boolean checkIsNeeded = false;
    for (RestoreStatus status : requests(cluster)) {
      RestoreAnswer answer =
          Restores.decide(
              new RestoreObservation(
                  status.request(),
                  status.moment().orElseThrow(),
                  status.createdAt(),
                  cluster.uid(),
                  status.point(),
                  status.hasBegun(),
                  check,
                  cluster.logRecord(),
                  turn));
      boolean mayStart = check.isEmpty() && !checkIsNeeded;
      String message = answer.message();
      if (answer.needsCheck() && mayStart && ManifestBackups.obstacle(cluster).isEmpty()) {
        Outcome start =
            pod.start(
                status.request(),
                status.moment().orElseThrow(),
                cluster.backupRecord(),
                Timelines.onRecord(cluster.ref(), cluster.uid(), turn.record()));
        message += start instanceof Outcome.Refused refused ? ": " + refused.why() : "";
      }
      boolean stored =
          status.says(answer.phase(), message, answer.point())
              || open.write(
                  status.resource(), answer.phase().word(), message, RestoreStatus.fields(answer));
      checkIsNeeded |= answer.needsCheck() || !stored;
      if (answer.phase() != RestoreAnswer.Phase.AWAITING_APPROVAL) {
        report.busy();
      }
    }
    if (checkIsNeeded) {
      checked.add(cluster.ref());
    } else {
      check.ifPresent(one -> pod.discard(one.uid()));
      checked.remove(cluster.ref());
    }
  }
}
