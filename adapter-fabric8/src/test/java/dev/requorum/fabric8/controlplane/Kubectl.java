package dev.requorum.fabric8.controlplane;

import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.requorum.ports.ClusterRef;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Acts as an administrator in the namespace of a cluster. Fields are as in {@link Manifests}. */
public record Kubectl(ClusterRef cluster) {

  private static final KubernetesClient ADMIN = ControlPlane.shared().admin();
  private static final AtomicInteger NAMESPACES = new AtomicInteger();

  /** Creates the EtcdCluster {@code demo} in a new namespace. */
  public static ClusterRef newCluster() {
    ClusterRef cluster = new ClusterRef("w" + NAMESPACES.incrementAndGet(), "demo");
    ADMIN.resource(parse(Namespace.class, "metadata: {name: %s}", cluster.namespace())).create();
    new Kubectl(cluster).etcdCluster().create();
    return cluster;
  }

  public Resource<GenericKubernetesResource> etcdCluster() {
    String fields = "apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, spec: {size: 3}";
    return draft(GenericKubernetesResource.class, cluster.name(), fields);
  }

  public Resource<StatefulSet> set() {
    return named(StatefulSet.class, cluster.name());
  }

  public Resource<ConfigMap> state() {
    return named(ConfigMap.class, cluster.name() + "-state");
  }

  public Resource<Pod> pod(String name) {
    return named(Pod.class, name);
  }

  public Resource<PersistentVolumeClaim> claim(String member) {
    return named(PersistentVolumeClaim.class, "etcd-data-" + member);
  }

  Resource<PersistentVolume> volumeOf(String member) {
    return volume(claim(member).get().getSpec().getVolumeName());
  }

  static Resource<PersistentVolume> volume(String name) {
    return ADMIN.persistentVolumes().withName(name);
  }

  static Resource<Node> node(String name) {
    return ADMIN.nodes().withName(name);
  }

  private <T extends HasMetadata> Resource<T> named(Class<T> kind, String name) {
    return ADMIN.resources(kind).inNamespace(cluster.namespace()).withName(name);
  }

  public <T extends HasMetadata> List<T> list(Class<T> kind) {
    return ADMIN.resources(kind).inNamespace(cluster.namespace()).list().getItems();
  }

  /** Returns an object that is yet to be created. */
  public <T extends HasMetadata> Resource<T> draft(
      Class<T> kind, String name, String fields, Object... values) {
    String metadata = "metadata: {namespace: %s, name: %s}, ".formatted(cluster.namespace(), name);
    return ADMIN.resource(parse(kind, metadata + fields, values));
  }

  /** Creates a budget for the members, and waits until it has counted them. */
  public void addBudget(String name, int minAvailable) {
    String spec = "spec: {minAvailable: %d, selector: {matchLabels: {app: demo}}}";
    var budget = draft(PodDisruptionBudget.class, name, spec, minAvailable);
    budget.create();
    int pods = set().get().getSpec().getReplicas();
    budget.waitUntilCondition(now -> now.getStatus().getCurrentHealthy() == pods, 2, MINUTES);
  }

  /** The pod gets a warning. */
  public void warn(String pod, String reason, String message) {
    String fields =
        "type: Warning, reason: %s, message: '%s', involvedObject: {kind: Pod, namespace: %s, uid: %s}";
    String uid = pod(pod).require().getMetadata().getUid();
    draft(Event.class, pod, fields, reason, message, cluster.namespace(), uid).create();
  }

  /** Merges the fields into the object, or into its status if they begin with that. */
  public static <T> T patch(Resource<T> object, String fields, Object... values) {
    String json = Serialization.asJson(parse(Map.class, fields, values));
    return (fields.startsWith("status:") ? object.subresource("status") : object)
        .patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  /** Waits until admission, which works from a cache, refuses the object with these words. */
  public static void awaitRefusal(Resource<?> object, String words) {
    Supplier<String> answer = () -> String.valueOf(catchThrowable(object.dryRun()::create));
    Await.until(words, Duration.ofMinutes(2), () -> answer.get().contains(words), answer);
  }
}
