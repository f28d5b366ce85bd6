package dev.requorum.e2e.scenario;

import dev.requorum.e2e.world.World;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/** A Kubernetes that scenarios run on: the local world, or a real cluster. */
public interface Site extends AutoCloseable {
  /** The environment variable that chooses the site: {@code local}, the default, or cluster. */
  String CHOICE = "REQUORUM_SITE";

  /** The label of the namespaces that scenarios create. */
  String LABEL = "requorum.dev/e2e";

  /** Opens the chosen site. The world is only started for the local one, and is closed with it. */
  static Site open(Supplier<World> world) {
    return switch (choice()) {
      case "local" -> LocalSite.in(world.get());
      case "cluster" -> ClusterSite.open();
      default ->
          throw new IllegalStateException(
              "%s must be local or cluster, not '%s'".formatted(CHOICE, choice()));
    };
  }

  static boolean isCluster() {
    return choice().equals("cluster");
  }

  static String choice() {
    return setting(CHOICE).orElse("local");
  }

  /** An environment variable, unless it is blank. */
  static Optional<String> setting(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
  }

  /** A client with all rights. */
  KubernetesClient client();

  /** The same client with a default namespace. Do not close it. */
  default KubernetesClient client(String namespace) {
    return client().adapt(NamespacedKubernetesClient.class).inNamespace(namespace);
  }

  /** Throws on a real cluster. */
  default World world() {
    throw new IllegalStateException("this needs the local world");
  }

  /** Creates or changes the objects of a manifest. */
  default void apply(String namespace, String manifest) {
    KubernetesClient client = client(namespace);
    client.resourceList(manifest).items().forEach(item -> client.resource(item).serverSideApply());
  }

  /** Returns the name of the new namespace, which may have a prefix. */
  default String createNamespace(String name) {
    var namespace = new NamespaceBuilder().withNewMetadata().withName(name);
    client().resource(namespace.addToLabels(LABEL, "true").endMetadata().build()).create();
    return name;
  }

  /** Does not wait until it is gone. */
  default void deleteNamespace(String namespace) {
    client().namespaces().withName(namespace).delete();
  }

  /** The operator that serves a namespace. The local world starts one. */
  OperatorHandle operator(String namespace);

  /** Where the Lease and the ServiceAccount of that operator are. */
  String operatorNamespace(String namespace);

  /** Runs etcdctl against one pod, and returns its output. Throws with its error if it fails. */
  String etcdctl(String namespace, String pod, String... arguments);

  /** The same for a command that runs on the file system of the pod's container. */
  String exec(String namespace, String pod, String... command);

  /** Ends the processes of pods, and keeps pods of these names from running. Volumes stay. */
  void holdDown(String namespace, Collection<String> pods);

  void release(String namespace, Collection<String> pods);

  @Override
  void close();
}
