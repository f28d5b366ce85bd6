package dev.requorum.core.internal.fence;

import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether an etcd process may still run. Each state except {@link Ended} means that it may. */
public sealed interface ProcessState {

  /** The nodes cannot be read. */
  record Unknown() implements ProcessState {}

  /** A node on which it may run does not report, and nobody has said that the node is off. */
  record OnSilentNode(String node) implements ProcessState {}

  /** Kubernetes runs it, or could start it. */
  record PodExists() implements ProcessState {}

  /** Its pod is gone. Its node seems to report, but has not been heard from since. */
  record AwaitsHeartbeat() implements ProcessState {}

  /** Its pod is gone. Its node seems to report, but Kubernetes notices a silence late. */
  record AwaitsDelay() implements ProcessState {}

  /** It does not run, and cannot start again. */
  record Ended(Proof proof) implements ProcessState {}

  /** The only function that says whether a process has ended. */
  static ProcessState of(EtcdProcess process, WorkloadView workload) {
    Optional<NodeView> silent = nodesOf(process, workload).filter(NodeView::isSilent).findFirst();
    if (silent.isPresent()) {
      return new OnSilentNode(silent.get().name());
    }
    if (process.hasPod()) {
      return new PodExists();
    }
    if (!workload.nodes().isKnown()) {
      return new Unknown();
    }
    return process
        .lastNode()
        .flatMap(node -> whyOff(node, workload))
        .or(process.departure()::proof)
        .<ProcessState>map(Ended::new)
        .orElseGet(() -> byHeartbeatOrDelay(process, workload));
  }

  private static Stream<NodeView> nodesOf(EtcdProcess process, WorkloadView workload) {
    return process.role() == Role.REBUILT_SURVIVOR
        ? workload.nodes().value().orElse(List.of()).stream()
        : process.nodes().stream().flatMap(node -> workload.node(node).stream());
  }

  private static Optional<Proof> whyOff(String name, WorkloadView workload) {
    Optional<NodeView> node = workload.node(name);
    return node.isEmpty()
        ? Optional.of(Proof.NODE_DELETED)
        : node.filter(NodeView::outOfService).map(any -> Proof.NODE_OUT_OF_SERVICE);
  }

  /**
   * A known heartbeat decides, however long that takes: it is renewed, or its node becomes silent.
   * The delay stands in for one that is not known. A removed member needs both, because the time of
   * its removal may be by the operator's clock.
   */
  private static ProcessState byHeartbeatOrDelay(EtcdProcess process, WorkloadView workload) {
    EtcdProcess.Departure departure = process.departure();
    Optional<Instant> heartbeat = process.lastNode().flatMap(workload::heartbeat);
    if (heartbeat.isPresent()) {
      if (departure.heardAfter().filter(heartbeat.get()::isAfter).isEmpty()) {
        return new AwaitsHeartbeat();
      }
      if (!process.wasRemoved()) {
        return new Ended(Proof.LATER_HEARTBEAT);
      }
    }
    return departure.delayIsOver() ? new Ended(Proof.DELAY_OVER) : new AwaitsDelay();
  }
}
