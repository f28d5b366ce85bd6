package dev.requorum.fabric8.internal;

import dev.requorum.ports.ClusterRef;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/**
 * What keeps a pod from starting, such as a volume of a Secret that does not exist. Kubernetes says
 * it in Events alone, and tries again without an end.
 */
public final class StartTrouble {

  private StartTrouble() {}

  /**
   * In the words of Kubernetes; empty if nothing does, or the Events cannot be read.
   *
   * @param pod of which no container has started yet
   */
  public static Optional<String> of(ApiServer api, ClusterRef cluster, Pod pod) {
    return new ClusterReader(api, cluster).startTrouble(pod);
  }
}
