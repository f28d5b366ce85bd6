package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret with which a pod logs in to the members. Certificate and token may read all data, so
 * it is deleted with the pod.
 */
final class ClientSecret {
  private static final String VOLUME = "client";

  private ClientSecret() {}

  /** Its name is not that of the pod, which the owner may have given to a Secret. */
  static VolumeMount mount(TaskPod pod, String podName, Instant at) {
    return pod.secret(VOLUME, podName + "-" + at.getEpochSecond(), TaskPaths.CERTIFICATES);
  }

  /** Does nothing if the pod mounts none, or it exists. */
  static void create(ApiServer api, Pod pod, BackupPodSettings asked) {
    Optional<Volume> volume =
        pod.getSpec().getVolumes().stream().filter(one -> one.getName().equals(VOLUME)).findAny();
    Map<String, String> files = volume.isEmpty() ? Map.of() : asked.clientFiles();
    if (files.isEmpty()) {
      return;
    }
    Secret secret = new Secret();
    secret.setMetadata(new ObjectMeta());
    secret.getMetadata().setNamespace(pod.getMetadata().getNamespace());
    secret.getMetadata().setName(volume.get().getSecret().getSecretName());
    secret.addOwnerReference(pod);
    secret.setType(files.containsKey("tls.crt") ? "kubernetes.io/tls" : "Opaque");
    secret.setStringData(files);
    api.create("create " + Owners.describe(secret), secret);
  }
}
