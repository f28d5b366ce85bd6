package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.keys.HistoryOrder;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.ContainerBuilder;

/**
 * A container that can read the log of a cluster, and only waits. People run {@value
 * TaskCommands#KEY_HISTORY} in it, so the names of keys are in no log of a pod.
 *
 * @param timelines the directory with all of the cluster
 */
public record HistoryContainer(BackupPodSettings settings, BackupRecord backups, String timelines) {

  /** The pod gets the volumes that it needs. */
  public ContainerBuilder in(TaskPod pod, String image) {
    var bucket = new BucketAccess(settings.destination());
    var keys = BackupFiles.mounted(settings.files().keySecretsOf(backups));
    ContainerBuilder container = bucket.container(pod, image, TaskCommands.STAND_BY);
    BackupFiles.mount(keys, pod, container);
    return container.addToEnv(
        TaskPod.variable(
            TaskCommands.HISTORY_ORDER,
            TaskJson.write(new HistoryOrder(bucket.destination(), timelines, keys))));
  }
}
