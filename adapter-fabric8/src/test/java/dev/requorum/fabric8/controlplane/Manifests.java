package dev.requorum.fabric8.controlplane;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Makes objects for tests. */
public final class Manifests {

  private Manifests() {}

  /** Makes an object of its fields in YAML's flow style, such as {@code spec: {replicas: %d}}. */
  public static <T> T parse(Class<T> kind, String fields, Object... values) {
    return Serialization.unmarshal("---\n{" + fields.formatted(values) + "}", kind);
  }

  public static void createNamespace(KubernetesClient admin, String name) {
    admin.resource(parse(Namespace.class, "metadata: {name: %s}", name)).create();
  }
}
