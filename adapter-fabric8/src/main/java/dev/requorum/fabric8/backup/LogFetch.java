package dev.requorum.fabric8.backup;

import com.google.common.base.Strings;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TopUpOrder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Adds a container to the pod of a restore, which tops up the member's data from the continuous
 * log. The pod asks for no more room, and starts even if a Secret is missing: a rebuild must not
 * wait for the log.
 *
 * @param image the operator's
 * @param keySecrets those that may have the key of encrypted segments
 */
record LogFetch(String image, DestinationSpec destination, List<String> keySecrets) {

  PodSpec addTo(PodSpec restore, String timeline, String database, Optional<String> drained) {
    var bucket = new BucketAccess(destination);
    var keys = BackupFiles.mounted(keySecrets);
    var order = new TopUpOrder(bucket.destination(), timeline, keys, database, drained);
    TaskPod pod = TaskPod.copyOf(restore);
    ContainerBuilder topUp =
        bucket.container(pod, image, TaskCommands.TOP_UP, TaskJson.write(order));
    BackupFiles.mount(keys, pod, topUp);
    readFilesOf(restore.getContainers().get(0), topUp);
    PodSpec spec = SnapshotFetch.startingWith(topUp, pod);
    makeSecretsOptional(spec);
    return spec;
  }

  /**
   * Of the members' variables it gets only those that the mounts need. Another one could be a
   * proxy.
   */
  private static void readFilesOf(Container restore, ContainerBuilder topUp) {
    for (VolumeMount mount : restore.getVolumeMounts()) {
      topUp.addToVolumeMounts(mount.edit().withReadOnly(true).build());
      String path = Strings.nullToEmpty(mount.getSubPathExpr());
      restore.getEnv().stream()
          .filter(one -> path.contains("$(" + one.getName() + ")"))
          .forEach(topUp::addToEnv);
    }
  }

  private static void makeSecretsOptional(PodSpec pod) {
    pod.getVolumes().stream()
        .map(Volume::getSecret)
        .filter(Objects::nonNull)
        .forEach(secret -> secret.setOptional(true));
    pod.getInitContainers()
        .get(pod.getInitContainers().size() - 1)
        .getEnvFrom()
        .forEach(source -> source.getSecretRef().setOptional(true));
  }
}
