package dev.requorum.fabric8.controlplane;

import io.fabric8.kubernetes.client.utils.Serialization;

/** Makes objects for tests. */
public final class Manifests {

  private Manifests() {}

  /** Makes an object of its fields in YAML's flow style, such as {@code spec: {replicas: %d}}. */
  public static <T> T parse(Class<T> kind, String fields, Object... values) {
    return Serialization.unmarshal("---\n{" + fields.formatted(values) + "}", kind);
  }
}
