package dev.requorum.fabric8.task;

import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.time.Duration;
import java.util.OptionalInt;

/** The last container of a restore's pod, which ends the sessions in the new directory. */
public final class SessionEnd {

  private SessionEnd() {}

  /** Makes the container that writes the directory an init container, and adds this one. */
  public static PodSpec addTo(
      PodSpec restore, String operatorImage, String directory, Duration longest) {
    return NewDirectoryStep.addTo(
        restore,
        operatorImage,
        TaskCommands.END_SESSIONS,
        directory,
        Long.toString(longest.toSeconds()));
  }

  /** How many it has ended; empty if the pod has no such container, or that has not said it. */
  public static OptionalInt count(Pod pod) {
    String said = TaskResult.messageOf(pod, TaskCommands.END_SESSIONS).strip();
    return said.matches("[0-9]{1,9}")
        ? OptionalInt.of(Integer.parseInt(said))
        : OptionalInt.empty();
  }
}
