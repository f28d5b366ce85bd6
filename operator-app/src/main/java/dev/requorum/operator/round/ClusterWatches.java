package dev.requorum.operator.round;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.Task;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.Ownership;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The watches of all clusters and their objects. They tell that an object has changed, but not how:
 * of each one they know only name, labels, owners and version, and of a pod its conditions, so that
 * thousands fit in memory.
 */
public final class ClusterWatches implements AutoCloseable {

  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(
          StatefulSet.class,
          Pod.class,
          PersistentVolumeClaim.class,
          ConfigMap.class,
          Service.class,
          PodDisruptionBudget.class);

  private static final String INSTANCE = "app.kubernetes.io/instance";
  private static final String READINGS =
      "app.kubernetes.io/name=requorum,app.kubernetes.io/component=%s,%s"
          .formatted(Task.READING.component(), INSTANCE);
  private static final long PAGE = 200;

  @JsonIgnoreProperties({"managedFields", "annotations", "finalizers"})
  private interface Identity {}

  @JsonIgnoreProperties({"spec", "status", "data", "binaryData"})
  private interface WithoutContent {}

  @JsonIgnoreProperties("spec")
  private interface WithoutSpec {}

  @JsonIncludeProperties("conditions")
  private interface OnlyConditions {}

  @JsonIncludeProperties({"type", "status"})
  private interface WithoutDetails {}

  private final KubernetesClient client;
  private final Map<Class<?>, InformerEventSource<?, EtcdCluster>> sources =
      new ConcurrentHashMap<>();
  private volatile Supplier<Stream<EtcdCluster>> clusters = Stream::empty;
  private volatile Function<ResourceID, Optional<EtcdCluster>> byName = any -> Optional.empty();

  /** Watches with the address and the rights of the given client. */
  public ClusterWatches(KubernetesClient client) {
    JsonMapper.Builder mapper = JsonMapper.builder().addMixIn(ObjectMeta.class, Identity.class);
    KINDS.forEach(
        kind ->
            mapper.addMixIn(kind, kind == Pod.class ? WithoutSpec.class : WithoutContent.class));
    mapper.addMixIn(PodStatus.class, OnlyConditions.class);
    mapper.addMixIn(PodCondition.class, WithoutDetails.class);
    KubernetesSerialization json = new KubernetesSerialization(mapper.build(), false);
    json.registerKubernetesResource(Status.class);
    KINDS.forEach(json::registerKubernetesResource);
    this.client =
        new KubernetesClientBuilder()
            .withConfig(client.getConfiguration())
            .withKubernetesSerialization(json)
            .build();
  }

  public static void configure(ControllerConfigurationOverrider<EtcdCluster> controller) {
    controller.withName("etcdcluster").withGenerationAware(false);
    controller.withOnUpdateFilter((now, before) -> !manifest(now).equals(manifest(before)));
  }

  /** All that starts a round if it changes. The status does not: the operator writes it. */
  static List<Object> manifest(EtcdCluster cluster) {
    ObjectMeta its = cluster.getMetadata();
    return Arrays.asList(
        its.getUid(), its.getGeneration(), its.getAnnotations(), cluster.isMarkedForDeletion());
  }

  Stream<EventSource<?, EtcdCluster>> sources(EventSourceContext<EtcdCluster> context) {
    clusters = context.getPrimaryCache()::list;
    byName = context.getPrimaryCache()::get;
    KINDS.forEach(kind -> sources.put(kind, source(kind, context)));
    return Stream.concat(
        KINDS.stream().map(sources::get),
        Stream.of(
            taskPods(RestorePod.LABEL, RestorePod.LABEL, context),
            taskPods(READINGS, INSTANCE, context)));
  }

  public Optional<EtcdCluster> cluster(ClusterRef ref) {
    return byName.apply(new ResourceID(ref.name(), ref.namespace()));
  }

  public List<EtcdCluster> clusters() {
    return clusters.get().toList();
  }

  /** The object of the same kind and name, without its content; empty if there is none. */
  public Optional<? extends HasMetadata> find(HasMetadata wanted) {
    return Objects.requireNonNull(sources.get(wanted.getClass()))
        .get(ResourceID.fromResource(wanted));
  }

  /** Changes with the manifest, its annotations, and every object of the cluster. */
  static Set<Object> versions(EtcdCluster cluster, Context<EtcdCluster> context) {
    Stream<String> objects =
        KINDS.stream()
            .flatMap(context::getSecondaryResourcesAsStream)
            .map(HasMetadata::getMetadata)
            .map(object -> object.getUid() + " " + object.getResourceVersion());
    return Stream.concat(Stream.of(manifest(cluster)), objects)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Counts the members whose pod is Ready, and is not being deleted. */
  static long readyPods(Context<EtcdCluster> context) {
    return context
        .getSecondaryResourcesAsStream(Pod.class)
        .filter(pod -> !clusterOf(pod).isEmpty())
        .filter(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod))
        .count();
  }

  private <R extends HasMetadata> InformerEventSource<R, EtcdCluster> source(
      Class<R> kind, EventSourceContext<EtcdCluster> context) {
    return source(
        InformerEventSourceConfiguration.from(kind, EtcdCluster.class)
            .withName(kind.getSimpleName())
            .withLabelSelector(Ownership.APP + "," + Ownership.CONTROLLER)
            .withSecondaryToPrimaryMapper(ClusterWatches::clusterOf),
        context);
  }

  /** A recovery waits for these pods, and looks again as soon as one changes. */
  private InformerEventSource<Pod, EtcdCluster> taskPods(
      String selector, String clusterLabel, EventSourceContext<EtcdCluster> context) {
    return source(
        InformerEventSourceConfiguration.from(Pod.class, EtcdCluster.class)
            .withName("Pod with " + selector)
            .withLabelSelector(selector)
            .withSecondaryToPrimaryMapper(
                pod -> named(pod, pod.getMetadata().getLabels().get(clusterLabel))),
        context);
  }

  private <R extends HasMetadata> InformerEventSource<R, EtcdCluster> source(
      InformerEventSourceConfiguration.Builder<R> watch, EventSourceContext<EtcdCluster> context) {
    return new InformerEventSource<>(
        watch
            .withKubernetesClient(client)
            .withNamespacesInheritedFromController()
            .withInformerListLimit(PAGE)
            .build(),
        context);
  }

  private static Set<ResourceID> clusterOf(HasMetadata object) {
    Map<String, String> labels =
        Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
    String name = labels.get(Ownership.APP);
    return named(object, Objects.equals(name, labels.get(Ownership.CONTROLLER)) ? name : null);
  }

  private static Set<ResourceID> named(HasMetadata object, @Nullable String cluster) {
    return cluster == null
        ? Set.of()
        : Set.of(new ResourceID(cluster, object.getMetadata().getNamespace()));
  }

  @Override
  public void close() {
    client.close();
  }
}
