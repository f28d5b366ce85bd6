package dev.requorum.resources.backup;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.OneTimeRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Knows the requests of one kind that have no result, and writes their status. Each is tried once:
 * a result is never changed again, not even by an operator that does not know yet that another one
 * leads.
 */
final class OpenRequests<R extends OneTimeRequest> {
  private static final long AGAIN_SECONDS = 10;

  /** Starts a round of each cluster that a request names. */
  final SimpleInboundEventSource<EtcdCluster> rounds;

  private final Class<R> kind;
  private final ApiServer api;
  private final InstantSource clock;
  private final Predicate<R> isUnderWay;
  private final SetMultimap<ClusterRef, String> withoutResult =
      Multimaps.synchronizedSetMultimap(HashMultimap.create());

  /**
   * @param isUnderWay whether a request must be followed whatever becomes of the manifest
   */
  OpenRequests(Class<R> kind, ApiServer api, InstantSource clock, Predicate<R> isUnderWay) {
    this.isUnderWay = isUnderWay;
    this.kind = kind;
    this.api = api;
    this.clock = clock;
    this.rounds = new SimpleInboundEventSource<>(HasMetadata.getSingular(kind));
  }

  /**
   * Takes note of a request that a watch reports. It is looked at again until there is a result,
   * because the cluster may be deleted.
   *
   * @param obstacle why the request cannot be served by that cluster
   */
  UpdateControl<R> notice(R seen, Function<EtcdCluster, Optional<String>> obstacle) {
    ClusterRef ref = new ClusterRef(seen.getMetadata().getNamespace(), seen.clusterName());
    String name = seen.getMetadata().getName();
    if (seen.hasResult()) {
      withoutResult.remove(ref, name);
      return UpdateControl.noUpdate();
    }
    String none = "there is no EtcdCluster " + ref.name() + " in namespace " + ref.namespace();
    Optional<String> refusal =
        api.find(EtcdCluster.class, ref.namespace(), ref.name())
            .filter(cluster -> !cluster.isMarkedForDeletion())
            .map(obstacle)
            .orElse(Optional.of(none));
    if (refusal.isPresent()) {
      withoutResult.remove(ref, name);
      write(seen, OneTimeRequest.FAILED, refusal.get(), Map.of());
    } else {
      expect(ref, name);
      if (seen.phase().isEmpty()) {
        write(seen, "Pending", "waiting for EtcdCluster " + ref.name(), Map.of());
      }
    }
    rounds.propagateEvent(new ResourceID(ref.name(), ref.namespace()));
    return UpdateControl.<R>noUpdate().rescheduleAfter(AGAIN_SECONDS, TimeUnit.SECONDS);
  }

  /** The next {@link #of} reads this request, whether a watch has reported it or not. */
  void expect(ClusterRef cluster, String name) {
    withoutResult.put(cluster, name);
  }

  boolean exist(ClusterRef cluster) {
    return withoutResult.containsKey(cluster);
  }

  /**
   * Reads the requests that a round with this manifest answers. One may be newer than a change that
   * the round lacks, such as that of the encryption. It begins in the round for that change.
   */
  List<R> of(EtcdCluster cluster) {
    List<R> all = read(cluster.ref());
    List<R> underWay = all.stream().filter(isUnderWay).toList();
    return underWay.size() == all.size() || isCurrent(cluster) ? all : underWay;
  }

  private boolean isCurrent(EtcdCluster seen) {
    return api.find(EtcdCluster.class, seen.namespace(), seen.name())
        .filter(now -> now.getMetadata().getGeneration().equals(seen.getMetadata().getGeneration()))
        .isPresent();
  }

  private List<R> read(ClusterRef cluster) {
    List<R> open = new ArrayList<>();
    for (String name : List.copyOf(withoutResult.get(cluster))) {
      api.find(kind, cluster.namespace(), name)
          .filter(found -> found.clusterName().equals(cluster.name()) && !found.hasResult())
          .ifPresentOrElse(open::add, () -> withoutResult.remove(cluster, name));
    }
    return open;
  }

  /**
   * Replaces the status. Does nothing if the request was changed meanwhile: the next round writes
   * it then.
   *
   * @param more the fields beside phase, message and conditions
   * @return whether it was written
   */
  boolean write(R request, String phase, String message, Map<String, Object> more) {
    Map<String, Object> status = new HashMap<>(more);
    status.put("phase", phase);
    status.put("message", message);
    status.put("observedGeneration", request.getMetadata().getGeneration());
    status.put("conditions", RequestConditions.of(request, phase, message, clock.instant()));
    String patch =
        TaskJson.write(
            List.of(
                Map.of(
                    "op",
                    "replace",
                    "path",
                    "/metadata/resourceVersion",
                    "value",
                    request.getMetadata().getResourceVersion()),
                Map.of("op", "add", "path", "/status", "value", status)));
    return api.unlessOvertaken(
            "write the status of %s %s"
                .formatted(request.getKind(), request.getMetadata().getName()),
            () ->
                api.client()
                    .resource(request)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON), patch))
        .isPresent();
  }
}
