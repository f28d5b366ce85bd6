package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Additions;
import java.util.Set;

/**
 * What a look should also read, because the cluster's objects may no longer lead to it.
 *
 * @param claimUids for {@link WorkloadView#nodeOfFormerVolume}: the claims that the members were
 *     last seen with, whether they still exist or not
 * @param nodes for {@link WorkloadView#heartbeat}; usually none
 */
public record WorkloadQuery(Set<String> claimUids, Set<String> nodes, Additions additions) {

  public WorkloadQuery {
    claimUids = Set.copyOf(claimUids);
    nodes = Set.copyOf(nodes);
  }

  public static WorkloadQuery of(Set<String> claimUids, Set<String> nodes) {
    return new WorkloadQuery(claimUids, nodes, Additions.none());
  }
}
