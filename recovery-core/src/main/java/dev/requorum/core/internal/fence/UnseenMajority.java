package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.CanVote;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The signs that enough voters for a quorum may run where no look shows them. A pod that is deleted
 * by force leaves the API at once, and until Kubernetes notices that its node is silent, that looks
 * like any other deletion.
 *
 * <p>These signs hold up the grace period, so that no member is stopped beside such a majority.
 * After the plan, {@link #lostPodsBetweenLooks} holds up the fence as {@link Role#UNSEEN_PODS}. No
 * sign shows that a process has ended, and so none needs a heartbeat.
 */
public record UnseenMajority(
    Observation seen, Assessment assessment, RecoveryRecord record, RecoveryPolicy policy) {

  /**
   * Whether their pods have left nodes that seem to report. Fewer voters could only form a quorum
   * with a member that the fence stops. None was started on volumes of different moments.
   */
  public boolean hasLeftReportingNodes() {
    long left =
        assessment.missing().stream().map(Voter::id).filter(this::hasLeftReportingNode).count();
    return !record.lastKnown().diverged()
        && QuorumRule.mayBeMajority(left, assessment.voters().size());
  }

  private boolean hasLeftReportingNode(MemberId member) {
    return record
        .lastKnown()
        .member(member)
        .flatMap(KnownMember::node)
        .filter(node -> seen.workload().node(node).filter(NodeView::reporting).isPresent())
        .filter(node -> !showsMissingVoter(node))
        .isPresent();
  }

  /**
   * Either that pod is old, and the fence waits for its kubelet, or the kubelet has started it
   * since.
   */
  private boolean showsMissingVoter(String node) {
    return assessment.missing().stream()
        .flatMap(voter -> seen.workload().pod(voter.name()).stream())
        .anyMatch(pod -> pod.node().equals(Optional.of(node)) && pod.ip().isPresent());
  }

  /**
   * The voters whose pods are being deleted while their containers run, if a majority may be alive
   * with them. They are not asked, so they may serve until their pods are deleted by force.
   */
  public List<String> terminating() {
    List<Voter> voters = assessment.voters();
    List<Voter> deleted = voters.stream().filter(this::runsWhileTerminating).toList();
    List<CanVote> votes =
        voters.stream()
            .map(voter -> deleted.contains(voter) ? CanVote.PERHAPS : voter.canVote())
            .toList();
    return QuorumRule.majorityImpossible(votes)
        ? List.of()
        : deleted.stream().map(Voter::name).sorted().toList();
  }

  private boolean runsWhileTerminating(Voter voter) {
    return seen.workload()
        .pod(voter.name())
        .filter(pod -> pod.terminating() && pod.running() && seen.workload().nodeReports(pod))
        .isPresent();
  }

  /**
   * Whether their pods may have been deleted since the last look. Their volumes may have come back
   * before that. False after a short gap, in which no volume is attached, used and deleted again.
   */
  public boolean lostPodsBetweenLooks() {
    return new LookGap(seen, evidence(), policy).mayBeLong()
        && QuorumRule.mayBeMajority(votersThatLostPods().size(), assessment.voters().size());
  }

  /** The voters that do not run, and may have lost a pod since the last look. */
  public List<String> votersThatLostPods() {
    return assessment.voters().stream().filter(this::lostPodUnseen).map(Voter::name).toList();
  }

  private boolean lostPodUnseen(Voter voter) {
    Instant newestSeen = evidence().newestPod().orElse(Instant.MIN);
    Optional<PodView> pod = seen.workload().pod(voter.name());
    return !voter.runs()
        && mayHaveHadPod(voter)
        && !seen.unchangedPods().contains(voter.name())
        && (pod.isEmpty() || pod.flatMap(PodView::made).filter(newestSeen::isBefore).isPresent());
  }

  private boolean mayHaveHadPod(Voter voter) {
    OptionalInt ordinal = seen.goal().cluster().ordinalOf(voter.name());
    return ordinal.isPresent()
        && statefulSet()
            .map(
                set ->
                    set.window().contains(ordinal.getAsInt())
                        || new UnseenScaling(set, evidence()).isPossible())
            .orElse(true);
  }

  private Optional<StatefulSetView> statefulSet() {
    return seen.workload().statefulSet().value().flatMap(set -> set);
  }

  private LossEvidence evidence() {
    return record.incident().orElseThrow().evidence();
  }
}
