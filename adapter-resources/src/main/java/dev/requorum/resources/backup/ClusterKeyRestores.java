package dev.requorum.resources.backup;

import dev.requorum.core.backup.Timelines;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.restore.KeyRestoreAnswer;
import dev.requorum.core.restore.KeyRestoreObservation;
import dev.requorum.core.restore.KeyRestores;
import dev.requorum.core.restore.RestoreAnswer;
import dev.requorum.fabric8.backup.KeyRestorePod;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.keys.KeyPod;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdKeyRestore;
import dev.requorum.resources.api.EtcdRestore;
import dev.requorum.resources.database.UpkeepAsked;
import dev.requorum.resources.status.StatusReport;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * Connects the EtcdKeyRestores with {@link KeyRestores}, their pods and their users.
 *
 * <p>RBAC: that of {@link KeyRestorePod}; {@code etcdclusters}, {@code etcdkeyrestores} get; {@code
 * etcdkeyrestores/status} patch; {@code etcdusers} get, create, delete.
 */
public final class ClusterKeyRestores implements Reconciler<EtcdKeyRestore> {
  private final ApiServer api;
  private final String image;
  private final TlsIdentities identities;
  private final OpenRequests<EtcdKeyRestore> open;

  /** Without authentication, pods speak to members with the operator's certificate. */
  public ClusterKeyRestores(
      KubernetesClient client, String image, TlsIdentities identities, InstantSource clock) {
    this.api = new ApiServer(client);
    this.image = image;
    this.identities = identities;
    this.open =
        new OpenRequests<>(
            EtcdKeyRestore.class,
            api,
            clock,
            one -> new KeyRestoreStatus(one).record().begun().isPresent());
  }

  /** It also cleans up after a result, in case the operator that wrote that has died. */
  @Override
  public UpdateControl<EtcdKeyRestore> reconcile(
      EtcdKeyRestore seen, Context<EtcdKeyRestore> context) {
    KeyRestoreStatus status = new KeyRestoreStatus(seen);
    if (seen.hasResult()) {
      cleanUp(status);
    }
    return open.notice(
        seen,
        cluster ->
            status.moment().isEmpty()
                ? Optional.of(EtcdRestore.INVALID_TIME)
                : ManifestBackups.obstacle(cluster)
                    .filter(any -> status.record().begun().isEmpty()));
  }

  /** Starts a round of each cluster that an EtcdKeyRestore names. */
  public EventSource<?, EtcdCluster> rounds() {
    return open.rounds;
  }

  /** Whether {@link #answer} should be called, though no object of the cluster has changed. */
  public boolean isDue(EtcdCluster cluster) {
    return open.exist(cluster.ref());
  }

  /**
   * Says what becomes of each request after this turn, and acts on its pod.
   *
   * @throws PortFailure if a request to Kubernetes failed
   */
  public void answer(EtcdCluster cluster, Turn turn, StatusReport report) {
    for (EtcdKeyRestore request : open.of(cluster)) {
      KeyRestoreStatus status = new KeyRestoreStatus(request);
      if (status.moment().isEmpty()) {
        continue;
      }
      var seen =
          new KeyRestoreObservation(
              request.getMetadata().getUid(),
              status.moment().orElseThrow(),
              Instant.parse(request.getMetadata().getCreationTimestamp()),
              status.record(),
              pod(status).find(),
              cluster.annotation(KeyRestores.APPROVAL),
              cluster.uid(),
              UpkeepAsked.quota(cluster),
              cluster.logRecord(),
              turn);
      KeyRestoreAnswer answer = KeyRestores.decide(seen);
      if (answer.phase() != RestoreAnswer.Phase.AWAITING_APPROVAL) {
        report.busy();
      }
      Runnable act =
          switch (answer.act()) {
            case NONE, START -> () -> {};
            case LET_WRITE -> () -> pod(status).letWrite(seen.pod().orElseThrow().uid());
            case DISCARD -> () -> seen.pod().map(KeyPod::uid).ifPresent(pod(status)::discard);
            case CLEAN_UP -> () -> cleanUp(status);
          };
      String message = answer.message();
      // A new pod writes nothing, so it need not wait for the status.
      if (answer.act() == KeyRestoreAnswer.Act.START
          && start(cluster, status, seen) instanceof Outcome.Refused refused) {
        message += ": " + refused.why();
      }
      if (status.says(answer, message)
          || open.write(request, answer.phase().word(), message, KeyRestoreStatus.fields(answer))) {
        act.run();
      }
    }
  }

  private Outcome start(EtcdCluster cluster, KeyRestoreStatus status, KeyRestoreObservation seen) {
    try {
      Optional<Fact<Map<String, String>>> login =
          cluster.getSpec().asksForAuthentication()
              ? Optional.of(user(status).login(cluster))
              : Optional.empty();
      Optional<String> obstacle =
          ManifestBackups.obstacle(cluster).or(() -> login.flatMap(Fact::why));
      if (obstacle.isPresent()) {
        return Outcome.refused(obstacle.get());
      }
      var source =
          new KeyRestorePod.Source(
              ManifestBackups.of(cluster).orElseThrow().podSettings(identities, Tokens.none()),
              cluster.backupRecord(),
              Timelines.onRecord(cluster.ref(), cluster.uid(), seen.turn().record()),
              seen.moment());
      return pod(status)
          .start(
              status.order(cluster, seen.members()),
              source,
              seen.timeline(),
              login.flatMap(Fact::value));
    } catch (PortFailure e) {
      return Outcome.refused(String.valueOf(e.getMessage()));
    }
  }

  private void cleanUp(KeyRestoreStatus status) {
    pod(status).discardAny();
    user(status).remove();
  }

  private KeyRestorePod pod(KeyRestoreStatus status) {
    EtcdKeyRestore request = status.resource();
    return new KeyRestorePod(
        api,
        image,
        new ClusterRef(request.getMetadata().getNamespace(), request.clusterName()),
        status.asOwner());
  }

  private KeyRestoreUser user(KeyRestoreStatus status) {
    return new KeyRestoreUser(api, status, pod(status).name());
  }
}
