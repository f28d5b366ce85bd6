package dev.requorum.operator.round;

import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.status.StatusReport;
import dev.requorum.ports.PortFailure;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a round of a cluster when its manifest or one of its objects changes, and when the last
 * round asked for it. While nothing changes, a calm cluster needs no round. Changes of the status
 * are the operator's own and start no round.
 */
public final class EtcdClusterReconciler implements Reconciler<EtcdCluster> {

  private final Wiring wiring;
  private final ClusterWatches watches;
  private final EventSource<?, EtcdCluster> backups;
  private final CalmClusters calm;
  private volatile Supplier<Stream<EtcdCluster>> existing = Stream::empty;

  /** The source {@code backups} starts a round of each cluster that an EtcdBackup names. */
  public EtcdClusterReconciler(
      Wiring wiring, ClusterWatches watches, EventSource<?, EtcdCluster> backups) {
    this.wiring = wiring;
    this.watches = watches;
    this.backups = backups;
    this.calm = new CalmClusters(wiring);
  }

  public static void configure(ControllerConfigurationOverrider<EtcdCluster> controller) {
    controller
        .withName("etcdcluster")
        .withGenerationAware(false)
        .withOnUpdateFilter(EtcdClusterReconciler::needsRound);
  }

  static boolean needsRound(EtcdCluster now, EtcdCluster before) {
    return !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration())
        || !Objects.equals(
            now.getMetadata().getAnnotations(), before.getMetadata().getAnnotations())
        || now.isMarkedForDeletion() != before.isMarkedForDeletion();
  }

  @Override
  public UpdateControl<EtcdCluster> reconcile(EtcdCluster seen, Context<EtcdCluster> context) {
    Set<String> versions = ClusterWatches.versions(seen, context);
    UpdateControl<EtcdCluster> control = UpdateControl.noUpdate();
    calm.look(seen, versions).or(() -> round(seen, versions)).ifPresent(control::rescheduleAfter);
    return control;
  }

  private Optional<Duration> round(EtcdCluster seen, Set<String> versions) {
    try {
      return ClusterRound.run(
          wiring, seen, (turn, policy) -> calm.remember(versions, turn, policy));
    } catch (PortFailure e) {
      try {
        wiring.status.write(seen, StatusReport.notObserved(e));
      } catch (PortFailure unwritten) {
        e.addSuppressed(unwritten);
      }
      throw e;
    }
  }

  /** The metrics of the process and of the clusters that exist. */
  public String metrics() {
    return wiring.metrics.scrape(existing.get().toList());
  }

  @Override
  public List<EventSource<?, EtcdCluster>> prepareEventSources(
      EventSourceContext<EtcdCluster> context) {
    existing = context.getPrimaryCache()::list;
    return Stream.concat(watches.sources(context).stream(), Stream.of(backups)).toList();
  }
}
