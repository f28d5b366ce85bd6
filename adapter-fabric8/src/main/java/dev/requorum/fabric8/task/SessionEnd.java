package dev.requorum.fabric8.task;

import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** The last container of a restore's pod, which ends the sessions in the new directory. */
public final class SessionEnd {

  private SessionEnd() {}

  /** Makes the container that writes the directory an init container, and adds this one. */
  public static PodSpec addTo(
      PodSpec restore, String operatorImage, String directory, Duration longest) {
    Container writer = restore.getContainers().get(0);
    VolumeMount data =
        writer.getVolumeMounts().stream()
            .filter(mount -> mount.getName().equals(ClusterReader.CLAIM_TEMPLATE))
            .findFirst()
            .orElseThrow();
    TaskPod pod = TaskPod.copyOf(restore);
    List<String> command =
        List.of(
            TaskCommands.END_SESSIONS,
            data.getMountPath() + "/" + directory,
            Long.toString(longest.toSeconds()));
    Container end =
        pod.operator(operatorImage, command)
            .withEnv(writer.getEnv())
            .withVolumeMounts(data)
            .withResources(writer.getResources())
            .build();
    return pod.spec().addToInitContainers(writer).withContainers(end).build();
  }

  /** How many it has ended; empty if the pod has no such container, or that has not said it. */
  public static OptionalInt count(Pod pod) {
    String said = TaskResult.messageOf(pod, TaskCommands.END_SESSIONS).strip();
    return said.matches("[0-9]{1,9}")
        ? OptionalInt.of(Integer.parseInt(said))
        : OptionalInt.empty();
  }
}
