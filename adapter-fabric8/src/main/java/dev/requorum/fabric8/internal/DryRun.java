package dev.requorum.fabric8.internal;

import com.google.common.base.Splitter;
import dev.requorum.fabric8.TaskPodMetadata;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.DataPlace;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.record.Strategy;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sends what a rebuild creates to the API server with {@code dryRun=All}. Quotas, limits, pod
 * security and webhooks answer as ever, and nothing is created.
 *
 * <p>Not guaranteed: that the same is accepted later, or that a webhook answers which does not
 * support dry runs.
 */
public record DryRun(ApiServer api, ClusterRef cluster, StatefulSet set) {

  private static final String NAME = "rehearsal";

  /** The refusal of an object for which a ResourceQuota has no room now. */
  private static final Pattern OVER_QUOTA =
      Pattern.compile("exceeded quota: \\S+, requested: (\\S+), used: (\\S+), limited: (\\S+)");

  private static final PatchContext DRY_RUN =
      new PatchContext.Builder().withPatchType(PatchType.JSON).withDryRun(List.of("All")).build();

  /**
   * Returns the first refusal of the API server, or why members would not use the new directory.
   */
  public Optional<String> refusal(
      Strategy strategy, String operatorImage, TaskPodMetadata metadata) {
    Optional<String> elsewhere = new DataPlace(cluster, set).ofTemplate();
    if (elsewhere.isPresent()) {
      return elsewhere;
    }
    ClusterReader objects = new ClusterReader(api, cluster);
    Collection<Pod> members = objects.pods(StatefulSets.podLabels(set), Set.of()).values();
    String name = cluster.name() + "-" + NAME;
    Pod restore = new RestorePod(cluster, set, order(strategy)).build(operatorImage);
    restore.getMetadata().setName(name);
    metadata.addTo(restore.getMetadata(), restore.getSpec());
    return Stream.of(restore, member(name))
        .flatMap(pod -> creation(pod).filter(why -> !fitsWithout(members, why)).stream())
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
        .filter(why -> !why.contains("cannot create resource") && !OVER_QUOTA.matcher(why).find());
  }

  private Optional<String> change(ConfigMap live) {
    String what = "change ConfigMap " + live.getMetadata().getName();
    String patch = new JsonPatch().set("/data", Map.of(NAME, "")).lockedTo(live);
    return InitialClusterWriter.whyNotWritable(cluster, live, () -> Optional.of(set))
        .or(() -> answer(what, () -> ApiServer.resource(api.client(), live).patch(DRY_RUN, patch)));
  }

  /** Whether the namespace is being deleted. The operator has no right to read namespaces. */
  public static boolean isNamespaceEnding(ApiServer api, ClusterRef cluster) {
    ConfigMap any =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withNamespace(cluster.namespace())
            .withName(NAME)
            .endMetadata()
            .build();
    try {
      ApiServer.resource(api.client(), any).dryRun().create();
      return false;
    } catch (KubernetesClientException e) {
      return ApiFailure.isNamespaceEnding(e);
    }
  }

  Optional<String> creation(HasMetadata object) {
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

  /** Whether a quota refused the object, and has room for it as soon as these pods are gone. */
  static boolean fitsWithout(Collection<Pod> pods, String refusal) {
    Matcher words = OVER_QUOTA.matcher(refusal);
    if (!words.find()) {
      return false;
    }
    for (String resource : amounts(words.group(1)).keySet()) {
      BigDecimal needed = amount(words.group(1), resource).add(amount(words.group(2), resource));
      if (needed.subtract(held(resource, pods)).compareTo(amount(words.group(3), resource)) > 0) {
        return false;
      }
    }
    return true;
  }

  private static Map<String, String> amounts(String list) {
    return Splitter.on(',').withKeyValueSeparator('=').split(list);
  }

  private static BigDecimal amount(String list, String resource) {
    return Quantity.parse(amounts(list).get(resource)).getNumericalAmount();
  }

  private static BigDecimal held(String resource, Collection<Pod> pods) {
    if (resource.equals("pods") || resource.equals("count/pods")) {
      return BigDecimal.valueOf(pods.size());
    }
    return pods.stream()
        .flatMap(pod -> lasting(pod.getSpec()))
        .flatMap(container -> Stream.ofNullable(container.getResources()))
        .map(all -> resource.startsWith("limits.") ? all.getLimits() : all.getRequests())
        .flatMap(all -> Stream.ofNullable(all.get(resource.replaceAll("(limits|requests)\\.", ""))))
        .map(Quantity::getNumericalAmount)
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  /** An init container that always restarts is a sidecar. */
  private static Stream<Container> lasting(PodSpec pod) {
    return Stream.concat(
        pod.getContainers().stream(),
        pod.getInitContainers().stream().filter(one -> "Always".equals(one.getRestartPolicy())));
  }
}
