package dev.requorum.core.internal;

import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What the Leases of kubelets show, whatever the operator's clock says. */
public record Heartbeats(WorkloadView workload) {

  /** Kubernetes keeps whole seconds, and the clocks of nodes differ a little. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  /** Whether the node has reached the API server since then; empty if its heartbeat is unknown. */
  public Optional<Boolean> heardAfter(String node, Instant time) {
    return workload.heartbeat(node).map(time.plus(MARGIN)::isBefore);
  }
}
