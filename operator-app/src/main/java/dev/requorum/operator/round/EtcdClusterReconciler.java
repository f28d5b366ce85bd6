package dev.requorum.operator.round;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.pace.StartQueue;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.database.Databases;
import dev.requorum.operator.status.StatusReport;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecoveryRecord;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a round of a cluster when a watch reports a change, and when the last round asked for it.
 *
 * <p>A cluster is calm if its last round found nothing to do. As long as no watch reports a change,
 * only its members are asked. Their revisions are kept in memory. Those of one calm cluster are
 * stored each second, and those of a cluster that is no longer calm at once. If the operator dies,
 * the stored ones are all that is known.
 *
 * <p>A new cluster gets its first round when it is its turn ({@link StartQueue}). After the start
 * of the operator, clusters that look troubled get theirs first ({@link FirstRounds}).
 */
public final class EtcdClusterReconciler implements Reconciler<EtcdCluster> {

  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

  /** The last look, and what the watches knew then of the objects and the status. */
  private record Calm(Set<Object> versions, Turn turn, RecoveryPolicy policy, Stored stored) {}

  /** The record in one version of an EtcdCluster. It is read once for each version. */
  private record Stored(String version, RecoveryRecord record) {
    static final Stored UNREAD = new Stored("", RecoveryRecord.empty());
  }

  private final Wiring wiring;
  private final ClusterWatches watches;
  private final EventSource<?, EtcdCluster> backups;
  private final NewClusters newClusters;
  private final Cache<ClusterRef, Calm> calm =
      CacheBuilder.newBuilder().expireAfterWrite(FORGOTTEN_AFTER).build();

  /** The source {@code backups} starts a round of each cluster that an EtcdBackup names. */
  public EtcdClusterReconciler(
      Wiring wiring, ClusterWatches watches, EventSource<?, EtcdCluster> backups) {
    this.wiring = wiring;
    this.watches = watches;
    this.backups = backups;
    this.newClusters =
        new NewClusters(
            watches::clusters, () -> !wiring.rebuildsFirst.isNoneRebuilt(), wiring.ports.clock());
  }

  @Override
  public List<EventSource<?, EtcdCluster>> prepareEventSources(
      EventSourceContext<EtcdCluster> context) {
    return Stream.concat(
            watches.sources(context),
            Stream.of(
                backups,
                wiring.restores.rounds(),
                wiring.keyRestores.rounds(),
                wiring.access.rounds()))
        .toList();
  }

  @Override
  public UpdateControl<EtcdCluster> reconcile(EtcdCluster seen, Context<EtcdCluster> context) {
    Set<Object> versions = ClusterWatches.versions(seen, context);
    UpdateControl<EtcdCluster> control = UpdateControl.noUpdate();
    Optional.ofNullable(calm.getIfPresent(seen.ref()))
        .flatMap(last -> glance(seen, versions, last))
        .or(() -> waitToStart(seen, context))
        .or(
            () ->
                wiring.firstRounds.runOrDefer(
                    seen, ClusterWatches.readyPods(context), () -> round(seen, versions)))
        .ifPresent(control::rescheduleAfter);
    return control;
  }

  /** Returns when to ask again; empty if a round is due. It reads only from the watches. */
  private Optional<Duration> waitToStart(EtcdCluster seen, Context<EtcdCluster> context) {
    if (!wantsToStart(seen, context)) {
      newClusters.leaveQueue(seen);
      return Optional.empty();
    }
    Optional<Duration> wait = newClusters.ask(seen);
    if (wait.isPresent()) {
      wiring.status.write(seen, StatusReport.starting(StartQueue.WHY));
    }
    return wait;
  }

  private boolean wantsToStart(EtcdCluster seen, Context<EtcdCluster> context) {
    return context.getSecondaryResourcesAsStream(StatefulSet.class).findAny().isEmpty()
        && !Bootstrap.hasLived(seen.recordOrEmpty())
        && !seen.paused()
        && wiring.specs.refusal(seen).isEmpty();
  }

  private Optional<Duration> round(EtcdCluster seen, Set<Object> versions) {
    calm.invalidate(seen.ref());
    return ClusterRound.run(
        wiring,
        seen,
        (turn, policy) -> {
          calm.put(seen.ref(), new Calm(versions, turn, policy, Stored.UNREAD));
          newClusters.started(seen);
        });
  }

  /**
   * Returns when to look again; empty if a round is due. If the revisions cannot be stored, they
   * are kept for the next look.
   */
  private Optional<Duration> glance(EtcdCluster cluster, Set<Object> versions, Calm last) {
    ClusterRef ref = cluster.ref();
    String version = cluster.getMetadata().getResourceVersion();
    boolean sameStatus = version.equals(last.stored().version());
    Stored stored = sameStatus ? last.stored() : new Stored(version, cluster.recordOrEmpty());
    if (!last.turn().onlyAdvances(stored.record())) {
      return Optional.empty();
    }
    Optional<Instant> compareAfter =
        Databases.compareAfter(cluster, wiring.ports.clock().instant());
    boolean due =
        wiring.certificates.areDue(ref)
            || wiring.backups.isDue(cluster)
            || wiring.restores.isDue(cluster)
            || wiring.keyRestores.isDue(cluster)
            || wiring.access.isDue(cluster)
            || wiring.clientServices.isDue(cluster)
            || wiring.networkPolicies.isDue(cluster)
            || !compareAfter.equals(last.turn().observation().goal().compareAfter());
    Optional<Turn> now = Optional.empty();
    if (!due && last.versions().equals(versions)) {
      now = wiring.engine.glance(last.turn(), last.policy());
      now =
          now.filter(
              turn -> !wiring.databases.isDue(cluster, turn) && !wiring.disks.isDue(cluster, turn));
    }
    RecoveryRecord record = now.orElse(last.turn()).record();
    if (!record.equals(stored.record()) && (now.isEmpty() || isDue(stored.record(), record))) {
      wiring.ports.records().store(ref, record, version);
    }
    if (now.isPresent()) {
      if (!sameStatus || !said(now.get()).equals(said(last.turn()))) {
        wiring.status.write(cluster, StatusReport.of(now.get()));
      }
      calm.put(ref, new Calm(versions, now.get(), last.policy(), stored));
      wiring.firstRounds.remember(cluster);
    }
    return now.map(Turn::recheckAfter);
  }

  /** What the status tells of the members. */
  private static List<Object> said(Turn turn) {
    return turn.assessment().voters().stream()
        .flatMap(voter -> voter.status().stream())
        .<Object>map(one -> List.of(one.id(), one.leader(), one.version(), one.errors()))
        .toList();
  }

  private boolean isDue(RecoveryRecord stored, RecoveryRecord record) {
    return !lastSeen(record).isBefore(lastSeen(stored).plusSeconds(calm.size()));
  }

  private static Instant lastSeen(RecoveryRecord record) {
    return record.lastKnown().members().stream()
        .flatMap(member -> member.seenAt().stream())
        .max(Instant::compareTo)
        .orElse(Instant.EPOCH);
  }
}
