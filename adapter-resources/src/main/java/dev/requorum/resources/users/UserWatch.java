package dev.requorum.resources.users;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdUser;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Watches the EtcdUsers. The round of its cluster takes care of each. This class answers only those
 * whose cluster has no such round.
 */
final class UserWatch implements Reconciler<EtcdUser> {

  private static final String BY_CLUSTER = "cluster";

  /** A cluster may be deleted. To look costs no request. */
  private static final Duration AGAIN = Duration.ofSeconds(30);

  final SimpleInboundEventSource<EtcdCluster> rounds = new SimpleInboundEventSource<>("etcduser");

  private final ApiServer api;
  private final InstantSource clock;
  private volatile Function<ClusterRef, Optional<EtcdCluster>> clusters = any -> Optional.empty();
  private volatile Function<String, List<EtcdUser>> index = any -> List.of();
  private volatile boolean synchronizedOnce;

  UserWatch(ApiServer api, InstantSource clock) {
    this.api = api;
    this.clock = clock;
  }

  void findClustersWith(Function<ClusterRef, Optional<EtcdCluster>> watched) {
    clusters = watched;
  }

  void hasAll() {
    synchronizedOnce = true;
  }

  /**
   * The users of a cluster; empty until the watch has all, since a missing one would be removed.
   */
  Optional<List<EtcdUser>> of(ClusterRef cluster) {
    return synchronizedOnce
        ? Optional.of(
            index.apply(cluster.toString()).stream()
                .filter(user -> !user.isMarkedForDeletion())
                .toList())
        : Optional.empty();
  }

  @Override
  public List<EventSource<?, EtcdUser>> prepareEventSources(EventSourceContext<EtcdUser> context) {
    var cache = context.getPrimaryCache();
    cache.addIndexer(BY_CLUSTER, user -> List.of(user.cluster().toString()));
    index = cluster -> cache.byIndex(BY_CLUSTER, cluster);
    return List.of();
  }

  @Override
  public UpdateControl<EtcdUser> reconcile(EtcdUser user, Context<EtcdUser> context) {
    ClusterRef ref = user.cluster();
    UserStatus status = new UserStatus(user);
    if (clusters.apply(ref).filter(ClusterAccess::asksForAuthentication).isEmpty()) {
      status.withoutCluster(
          api,
          "The operator sees no EtcdCluster %s whose spec.auth turns authentication on"
              .formatted(ref),
          clock.instant());
    } else if (status.isNew()) {
      rounds.propagateEvent(new ResourceID(ref.name(), ref.namespace()));
    }
    return UpdateControl.<EtcdUser>noUpdate().rescheduleAfter(AGAIN);
  }
}
