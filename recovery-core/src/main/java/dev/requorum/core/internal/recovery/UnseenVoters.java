package dev.requorum.core.internal.recovery;

import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.record.KnownMember;
import java.util.Optional;

/**
 * The missing voters that may still run although Kubernetes shows no pod for them there. A pod that
 * is deleted by force leaves the API at once, and its process goes on if the kubelet does not hear
 * of it. Until Kubernetes notices that the node is silent, this looks like any other deletion.
 */
record UnseenVoters(Situation now) {
  /**
   * Fewer could only form a quorum with a member that the fence stops. None was started on volumes
   * of different moments.
   */
  boolean mayHaveQuorum() {
    long unseen =
        now.assessment().missing().stream()
            .flatMap(voter -> now.known().member(voter.id()).flatMap(KnownMember::node).stream())
            .filter(node -> now.workload().node(node).filter(NodeView::reporting).isPresent())
            .filter(node -> !showsMissingVoter(node))
            .count();
    return !now.known().diverged()
        && unseen >= QuorumRule.majority(now.assessment().voters().size());
  }

  /**
   * Either that pod is old, and the fence waits for its kubelet, or the kubelet has started it
   * since.
   */
  private boolean showsMissingVoter(String node) {
    return now.assessment().missing().stream()
        .flatMap(voter -> now.workload().pod(voter.name()).stream())
        .anyMatch(pod -> pod.node().equals(Optional.of(node)) && pod.ip().isPresent());
  }
}
