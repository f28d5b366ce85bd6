package dev.requorum.core.internal.fence;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An etcd that may run, and all that is known of it. {@link ProcessState#of} says whether it has
 * ended.
 *
 * @param name of its pod
 * @param lastNode where it is believed to be or to have been; empty if no node is known
 * @param nodes all nodes on which it may run. A {@link Role#REBUILT_SURVIVOR} may run on any
 * @param hasPod whether Kubernetes runs it or could start it
 */
public record EtcdProcess(
    String name,
    Role role,
    Optional<String> lastNode,
    List<String> nodes,
    boolean hasPod,
    Departure departure) {

  /**
   * What has happened since its pod left the API. A pod that was deleted by force runs on until its
   * kubelet hears of that.
   *
   * @param proof what volumes or later pods prove
   * @param heardAfter a heartbeat of its node that is later than this proves its end; empty while
   *     it is not known when the pod was gone
   * @param delayIsOver whether Kubernetes has had the time to notice a silent node
   */
  record Departure(Optional<Proof> proof, Optional<Instant> heardAfter, boolean delayIsOver) {
    static final Departure NONE = withoutNode(false);

    /** Kubernetes keeps whole seconds, and the clock of a node differs a little from others. */
    static final Duration BETWEEN_CLOCKS = Duration.ofSeconds(1);

    static Departure withoutNode(boolean delayIsOver) {
      return new Departure(Optional.empty(), Optional.empty(), delayIsOver);
    }
  }

  public EtcdProcess {
    nodes = List.copyOf(nodes);
  }

  static EtcdProcess on(String node, String name, Role role, boolean hasPod, Departure departure) {
    return new EtcdProcess(name, role, Optional.of(node), List.of(node), hasPod, departure);
  }

  /** One that counts for as long as its pod is in the API, whatever becomes of its node. */
  static EtcdProcess ofPod(String name, Role role) {
    return new EtcdProcess(name, role, Optional.empty(), List.of(), true, Departure.NONE);
  }

  /** One that only time can prove to have ended. */
  static EtcdProcess withoutNode(String name, Role role, boolean delayIsOver) {
    return new EtcdProcess(
        name, role, Optional.empty(), List.of(), false, Departure.withoutNode(delayIsOver));
  }

  /** For a message, such as {@code a former demo-1}. */
  public String inWords() {
    return switch (role) {
      case MEMBER, OTHER_POD, SURVIVOR_POD, FLAGGED_POD -> name;
      case UNSEEN_PODS -> "a pod that was deleted after the plan";
      case REMOVED_MEMBER, NAMESAKE -> "a former " + name;
      case ADMITTED_POD -> "a former pod " + name;
      case REBUILT_SURVIVOR -> "the rebuilt " + name;
    };
  }

  boolean wasRemoved() {
    return role == Role.REMOVED_MEMBER || role == Role.NAMESAKE;
  }
}
