package dev.requorum.operator;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.requorum.fabric8.internal.ApiFailure;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.backup.Backups;
import dev.requorum.ports.ClusterRef;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices EtcdBackups, and starts a round of their clusters. It begins as soon as they can be
 * watched: while only the operator is upgraded, their definition and the rights are missing.
 */
final class EtcdBackupController implements Reconciler<EtcdBackup>, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EtcdBackupController.class);
  private static final String NAME = "etcdbackup";
  private static final Duration TRY_AGAIN = Duration.ofSeconds(10);
  private static final ListOptions ONE = new ListOptionsBuilder().withLimit(1L).build();

  private final Controllers controllers;
  private final Backups backups;
  private final SimpleInboundEventSource<EtcdCluster> clusters =
      new SimpleInboundEventSource<>(NAME);
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("etcdbackups").setDaemon(true).build());
  private volatile Optional<Operator> running = Optional.empty();

  EtcdBackupController(Controllers controllers, Backups backups) {
    this.controllers = controllers;
    this.backups = backups;
  }

  /** Starts rounds of clusters. */
  EventSource<?, EtcdCluster> clusters() {
    return clusters;
  }

  /** Looks again until there is a result, because the cluster may be deleted. */
  @Override
  public UpdateControl<EtcdBackup> reconcile(EtcdBackup seen, Context<EtcdBackup> context) {
    Optional<ClusterRef> cluster = backups.receive(seen);
    cluster.ifPresent(ref -> clusters.propagateEvent(new ResourceID(ref.name(), ref.namespace())));
    UpdateControl<EtcdBackup> control = UpdateControl.noUpdate();
    return cluster.isPresent() ? control.rescheduleAfter(TRY_AGAIN) : control;
  }

  /** Returns at once. Logs one warning if it has to wait. */
  void begin() {
    thread.execute(() -> startOrWait(true));
  }

  private void startOrWait(boolean first) {
    try {
      list();
      Operator controller = controllers.of(this, events -> events.withName(NAME));
      controller.start();
      running = Optional.of(controller);
    } catch (KubernetesClientException | OperatorException e) {
      if (first) {
        LOG.warn(
            "The operator cannot watch etcdbackups: {}. Until it can, it makes backups only on"
                + " schedule. Apply the other objects of this release, too: kubectl apply -f"
                + " deploy/install.yaml, or a namespace's: see deploy/namespaced",
            e instanceof KubernetesClientException refused
                ? ApiFailure.inWords(refused)
                : e.getMessage());
      }
      var unused =
          thread.schedule(() -> startOrWait(false), TRY_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** A controller that cannot start fills the log. */
  private void list() {
    var all = controllers.client().resources(EtcdBackup.class);
    if (controllers.namespaces().isEmpty()) {
      all.inAnyNamespace().list(ONE);
    } else {
      controllers.namespaces().forEach(namespace -> all.inNamespace(namespace).list(ONE));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    running.ifPresent(Operator::stop);
  }
}
