package dev.requorum.core.internal.fence;

import java.util.Optional;

/** A process that may run, and holds up an act. */
public record Obstacle(EtcdProcess process, ProcessState state) {

  /** Present if only a human, or the return of that node, ends the wait. */
  public Optional<String> silentNode() {
    return state instanceof ProcessState.OnSilentNode silent
        ? Optional.of(silent.node())
        : Optional.empty();
  }

  public boolean is(Role role) {
    return process.role() == role;
  }

  /** Why it may run, for a message. */
  public String inWords() {
    String who = process.inWords();
    if (state instanceof ProcessState.OnSilentNode silent) {
      return "node %s, where %s last ran, does not report".formatted(silent.node(), who);
    }
    if (state instanceof ProcessState.PodExists) {
      return "pod %s is still there".formatted(process.name());
    }
    return state instanceof ProcessState.Unknown ? "the nodes cannot be read" : unnoticed(process);
  }

  public static String unnoticed(EtcdProcess process) {
    return process.inWords() + " may run on a node whose silence Kubernetes has not noticed yet";
  }
}
