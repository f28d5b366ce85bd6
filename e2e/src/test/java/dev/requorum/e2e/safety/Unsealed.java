package dev.requorum.e2e.safety;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.engine.Ports;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.Optional;

/**
 * Where the membership is to be sealed, {@code <name>-state} gets what it usually has: all members
 * that the cluster was made with, and state existing. It is reported as sealed.
 */
final class Unsealed extends ForwardingWorkload {

  private volatile InitialCluster open;

  private Unsealed(Workload workload) {
    super(workload);
  }

  static Ports around(Ports real) {
    return with(real, "workload", new Unsealed(real.workload()));
  }

  @Override
  public WorkloadView observe(ClusterRef cluster) {
    WorkloadView seen = super.observe(cluster);
    InitialCluster stored = seen.initialCluster().value().flatMap(content -> content).orElse(null);
    if (stored != null && stored.state() == InitialCluster.State.NEW) {
      open = new InitialCluster(InitialCluster.State.EXISTING, stored.members());
    }
    return stored != null && stored.equals(open)
        ? with(seen, "initialCluster", Fact.known(Optional.of(InitialCluster.sealed())))
        : seen;
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster, Optional<InitialCluster> seen, InitialCluster content) {
    return super.writeInitialCluster(cluster, seen.map(this::unsealed), unsealed(content));
  }

  private InitialCluster unsealed(InitialCluster content) {
    return content.isSealed() && open != null ? open : content;
  }
}
