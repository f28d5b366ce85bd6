package dev.requorum.operator.round;

import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.pace.StartQueue;
import dev.requorum.ports.PortFailure;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.StatusReport;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a round of a cluster when a watch reports a change, and when the last round asked for it. Of
 * {@link CalmClusters}, only the members are asked.
 *
 * <p>A new cluster gets its first round when it is its turn ({@link StartQueue}). After the start
 * of the operator, clusters that look troubled get theirs first ({@link FirstRounds}).
 */
public final class EtcdClusterReconciler implements Reconciler<EtcdCluster> {

  private final ProcessWiring process;
  private final ClusterWatches watches;
  private final NewClusters newClusters;

  public EtcdClusterReconciler(ProcessWiring process, ClusterWatches watches) {
    this.process = process;
    this.watches = watches;
    this.newClusters =
        new NewClusters(
            watches::clusters, () -> !process.current().rebuilds.areNone(), process.clock);
  }

  @Override
  public List<EventSource<?, EtcdCluster>> prepareEventSources(
      EventSourceContext<EtcdCluster> context) {
    return Stream.concat(
            watches.sources(context),
            Stream.of(
                process.backups.rounds(),
                process.restores.rounds(),
                process.keyRestores.rounds(),
                process.access.rounds(),
                process.woken))
        .toList();
  }

  /** A round that fails because the operator has stepped down is repeated when it leads again. */
  @Override
  public UpdateControl<EtcdCluster> reconcile(EtcdCluster seen, Context<EtcdCluster> context) {
    UpdateControl<EtcdCluster> control = UpdateControl.noUpdate();
    try {
      lookAt(process.current(), seen, context).ifPresent(control::rescheduleAfter);
    } catch (PortFailure e) {
      if (process.options.gate().test("the rest of the round of " + seen.ref())) {
        throw e;
      }
      control.rescheduleAfter(ClusterRound.AT_ONCE);
    }
    return control;
  }

  private Optional<Duration> lookAt(Wiring wiring, EtcdCluster seen, Context<EtcdCluster> context) {
    Set<Object> versions = ClusterWatches.versions(seen, context);
    return wiring
        .calm
        .glance(seen, versions)
        .or(() -> waitToStart(wiring, seen, context))
        .or(
            () ->
                wiring.firstRounds.runOrDefer(
                    seen, ClusterWatches.readyPods(context), () -> round(wiring, seen, versions)));
  }

  /** Returns when to ask again; empty if a round is due. It reads only from the watches. */
  private Optional<Duration> waitToStart(
      Wiring wiring, EtcdCluster seen, Context<EtcdCluster> context) {
    if (!wantsToStart(wiring, seen, context)) {
      newClusters.leaveQueue(seen);
      return Optional.empty();
    }
    Optional<Duration> wait = newClusters.ask(seen);
    if (wait.isPresent()) {
      wiring.status.write(seen, StatusReport.starting(StartQueue.WHY));
    }
    return wait;
  }

  private static boolean wantsToStart(
      Wiring wiring, EtcdCluster seen, Context<EtcdCluster> context) {
    return context.getSecondaryResourcesAsStream(StatefulSet.class).findAny().isEmpty()
        && !Bootstrap.hasLived(seen.recordOrEmpty())
        && !seen.paused()
        && wiring.specs.refusal(seen).isEmpty();
  }

  private Optional<Duration> round(Wiring wiring, EtcdCluster seen, Set<Object> versions) {
    wiring.calm.remove(seen.ref());
    return ClusterRound.run(
        wiring,
        seen,
        (turn, policy) -> {
          wiring.calm.add(seen.ref(), versions, turn, policy);
          newClusters.started(seen);
        });
  }
}
