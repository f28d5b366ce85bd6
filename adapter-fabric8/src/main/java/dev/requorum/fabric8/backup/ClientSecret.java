package dev.requorum.fabric8.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The Secret with which a pod logs in to the members. Certificate and token may read all data, so
 * it is deleted with the pod.
 */
final class ClientSecret {
  private static final String VOLUME = "client";

  private ClientSecret() {}

  /** Its name is not that of the pod, which the owner may have given to a Secret. */
  static VolumeMount mount(TaskPod pod, String podName, Instant at) {
    return mount(pod, podName + "-" + at.getEpochSecond());
  }

  static VolumeMount mount(TaskPod pod, String secret) {
    return pod.secret(VOLUME, secret, TaskPaths.CERTIFICATES);
  }

  /** Does nothing if the pod mounts none, or it exists. */
  static void create(ApiServer api, Pod pod, BackupPodSettings asked) {
    create(api, pod, asked::clientFiles);
  }

  static void create(ApiServer api, Pod pod, Supplier<Map<String, String>> content) {
    Optional<String> name = nameIn(pod);
    Map<String, String> files = name.isEmpty() ? Map.of() : content.get();
    if (files.isEmpty()) {
      return;
    }
    Secret secret = new Secret();
    secret.setMetadata(new ObjectMeta());
    secret.getMetadata().setNamespace(pod.getMetadata().getNamespace());
    secret.getMetadata().setName(name.get());
    secret.addOwnerReference(pod);
    secret.setType(files.containsKey("tls.crt") ? "kubernetes.io/tls" : "Opaque");
    secret.setStringData(files);
    api.create("create " + Owners.describe(secret), secret);
  }

  /** Empty if the Secret or this file of it is missing. */
  static Optional<String> read(ApiServer api, Pod pod, String file) {
    return Optional.ofNullable(files(api, pod).get(file));
  }

  /** Empty if the Secret is missing, or cannot be read. */
  static Map<String, String> readAll(ApiServer api, Pod pod) {
    return ApiServer.fact(() -> files(api, pod)).value().orElse(Map.of());
  }

  private static Map<String, String> files(ApiServer api, Pod pod) {
    Map<String, String> encoded =
        nameIn(pod)
            .flatMap(name -> api.find(Secret.class, pod.getMetadata().getNamespace(), name))
            .map(Secret::getData)
            .orElse(Map.of());
    return Maps.transformValues(encoded, one -> new String(Base64.getDecoder().decode(one), UTF_8));
  }

  /** Returns the pod with another name for its Secret, if it mounts one. */
  static Pod withAnotherName(Pod pod) {
    Pod renamed = pod.edit().build();
    renamed.getSpec().getVolumes().stream()
        .filter(volume -> volume.getName().equals(VOLUME))
        .map(volume -> volume.getSecret())
        .forEach(secret -> secret.setSecretName(secret.getSecretName() + "-2"));
    return renamed;
  }

  private static Optional<String> nameIn(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .filter(one -> one.getName().equals(VOLUME))
        .findAny()
        .map(volume -> volume.getSecret().getSecretName());
  }
}
