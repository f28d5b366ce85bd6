package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.NodeView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A machine with its kubelet, and the node that it is in the API. */
final class Machine {

  /** Zones have the machines in turn. */
  static final int ZONES = 3;

  /** For how long a node is taken for reporting after it fell silent, in seconds. */
  static final int SILENCE_NOTICED_AFTER = 8;

  /** For how long a node is silent before the pods on it are deleted, in seconds. */
  private static final int EVICTED_AFTER = 20;

  /** Its place in the network. */
  final int place;

  int zone;

  /** The name of its node. */
  String node;

  boolean on;

  /** The node's object is there. */
  boolean exists;

  boolean outOfService;

  /** No new pod is scheduled on it. */
  boolean cordoned;

  /** How many entries a member on it takes from its leader at a time. */
  int pace = Integer.MAX_VALUE;

  /** A container that is told to end goes on, for as long as its pod's object is there. */
  boolean stuck;

  /** For how long the API server has not heard of it, in seconds. */
  int silentFor;

  /** When its kubelet last renewed its Lease. */
  Instant heartbeat = Instant.MIN;

  /** The pods that it was last told to run. */
  List<Pod> assigned = List.of();

  /** What it last read of the initial cluster. */
  Optional<InitialCluster> told = Optional.empty();

  Machine(int place, boolean there) {
    this.place = place;
    this.zone = place % ZONES;
    this.node = "node-" + place;
    this.on = there;
    this.exists = there;
  }

  /** It is on, and in service under the name that it has. */
  void powerOn() {
    on = true;
    exists = true;
    outOfService = false;
    cordoned = false;
  }

  boolean reports() {
    return exists && silentFor < SILENCE_NOTICED_AFTER;
  }

  /** Tainted as out of service, and silent: Kubernetes ignores the taint before. */
  boolean isOff() {
    return outOfService && !reports();
  }

  boolean isEvicted() {
    return silentFor >= EVICTED_AFTER;
  }

  boolean takesPods() {
    return reports() && !outOfService && !cordoned;
  }

  NodeView view() {
    return new NodeView(node, reports(), isOff());
  }
}
