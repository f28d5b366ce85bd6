package dev.requorum.fabric8.internal;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.record.Strategy;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sends what a rebuild creates to the API server with {@code dryRun=All}. Quotas, limits, pod
 * security and webhooks answer as ever, and nothing is created.
 *
 * <p>Not guaranteed: that the same is accepted later, or that a webhook answers which does not
 * support dry runs.
 */
public record Rehearsal(ApiServer api, ClusterRef cluster, StatefulSet set) {

  private static final String NAME = "rehearsal";

  private static final PatchContext DRY_RUN =
      new PatchContext.Builder().withPatchType(PatchType.JSON).withDryRun(List.of("All")).build();

  /** Returns the first refusal of the API server; empty if it accepts everything. */
  public Optional<String> refusal(Strategy strategy, String operatorImage) {
    ClusterReader objects = new ClusterReader(api, cluster);
    Collection<Pod> members = objects.pods(StatefulSets.podLabels(set), Set.of()).values();
    String name = cluster.name() + "-" + NAME;
    Pod restore = new RestorePod(cluster, set, order(strategy)).build(operatorImage);
    restore.getMetadata().setName(name);
    return Stream.of(restore, member(name))
        .flatMap(pod -> creation(pod).filter(why -> !QuotaExcess.endsWith(why, members)).stream())
        .findFirst()
        .or(() -> ofClaim(name))
        .or(() -> objects.initialCluster().flatMap(this::change));
  }

  private static RestoreOrder order(Strategy strategy) {
    var restored = Optional.of(new RestoreOrder.NewCluster(NAME, URI.create("http://" + NAME), 1));
    boolean copied = strategy == Strategy.FORCE_NEW_CLUSTER;
    return new RestoreOrder(NAME, "", Optional.empty(), NAME, copied ? Optional.empty() : restored);
  }

  /** As the StatefulSet makes it. */
  private Pod member(String name) {
    var template = set.getSpec().getTemplate();
    var metadata = template.getMetadata().edit().withNamespace(cluster.namespace()).withName(name);
    return new PodBuilder()
        .withMetadata(metadata.build())
        .withNewSpecLike(template.getSpec())
        .addNewVolume()
        .withName(ClusterReader.CLAIM_TEMPLATE)
        .withNewPersistentVolumeClaim(ClusterReader.claimName(name), null)
        .endVolume()
        .endSpec()
        .build();
  }

  /**
   * A quota does not count: without new claims, the survivor still serves. Nor does the right to
   * create claims, which earlier roles lack and the rebuild does not need.
   */
  private Optional<String> ofClaim(String member) {
    return StatefulSets.newClaim(set, member)
        .flatMap(this::creation)
        .filter(why -> !why.contains("cannot create resource") && !QuotaExcess.isOne(why));
  }

  private Optional<String> change(ConfigMap live) {
    String what = "change ConfigMap " + live.getMetadata().getName();
    String patch = new JsonPatch().set("/data", Map.of(NAME, "")).lockedTo(live);
    return InitialClusterWriter.whyNotWritable(cluster, live, () -> Optional.of(set))
        .or(() -> answer(what, () -> ApiServer.resource(api.client(), live).patch(DRY_RUN, patch)));
  }

  private Optional<String> creation(HasMetadata object) {
    String what = "create %s %s".formatted(object.getKind(), object.getMetadata().getName());
    return answer(what, () -> ApiServer.resource(api.client(), object).dryRun().create());
  }

  private Optional<String> answer(String what, Runnable request) {
    try {
      request.run();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      String why = ApiFailure.inWords(e);
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT
          || why.contains("does not support dry run")) {
        return Optional.empty();
      }
      if (ApiFailure.REFUSALS.contains(e.getCode())) {
        return Optional.of(why);
      }
      throw ApiServer.failure(what, e);
    }
  }
}
