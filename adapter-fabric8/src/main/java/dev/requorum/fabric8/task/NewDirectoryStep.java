package dev.requorum.fabric8.task;

import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.stream.Stream;

/** A container of a restore's pod that changes the new directory before a member starts on it. */
public final class NewDirectoryStep {
  private NewDirectoryStep() {}

  /**
   * Makes the last container an init container, and adds one that runs a command of {@link
   * TaskCommands} with the path of the directory and these arguments.
   */
  public static PodSpec addTo(
      PodSpec restore,
      String operatorImage,
      String command,
      String directory,
      String... arguments) {
    Container writer = restore.getContainers().get(0);
    VolumeMount data =
        writer.getVolumeMounts().stream()
            .filter(mount -> mount.getName().equals(ClusterReader.CLAIM_TEMPLATE))
            .findFirst()
            .orElseThrow();
    TaskPod pod = TaskPod.copyOf(restore);
    List<String> words =
        Stream.concat(
                Stream.of(command, data.getMountPath() + "/" + directory), Stream.of(arguments))
            .toList();
    Container step =
        pod.operator(operatorImage, words)
            .withEnv(writer.getEnv())
            .withVolumeMounts(data)
            .withResources(writer.getResources())
            .build();
    return pod.spec().addToInitContainers(writer).withContainers(step).build();
  }
}
