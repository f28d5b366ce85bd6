package dev.requorum.core.internal.recovery;

import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.CanVote;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.record.KnownMember;
import java.util.List;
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
    long unseen = now.assessment().missing().stream().map(Voter::id).filter(this::mayRun).count();
    return !now.known().diverged()
        && QuorumRule.mayBeMajority(unseen, now.assessment().voters().size());
  }

  /**
   * The voters whose pods are being deleted while their containers run, if a majority may be alive
   * with them. They are not asked, so they may serve until their pods are deleted by force.
   */
  List<String> terminatingInMajority() {
    List<Voter> voters = now.assessment().voters();
    List<Voter> terminating = voters.stream().filter(this::runsWhileTerminating).toList();
    List<CanVote> votes =
        voters.stream()
            .map(voter -> terminating.contains(voter) ? CanVote.PERHAPS : voter.canVote())
            .toList();
    return QuorumRule.majorityImpossible(votes)
        ? List.of()
        : terminating.stream().map(Voter::name).sorted().toList();
  }

  private boolean runsWhileTerminating(Voter voter) {
    return now.workload()
        .pod(voter.name())
        .filter(pod -> pod.terminating() && pod.running() && now.workload().nodeReports(pod))
        .isPresent();
  }

  private boolean mayRun(MemberId member) {
    return now.known()
        .member(member)
        .flatMap(KnownMember::node)
        .filter(node -> now.workload().node(node).filter(NodeView::reporting).isPresent())
        .filter(node -> !showsMissingVoter(node))
        .isPresent();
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
