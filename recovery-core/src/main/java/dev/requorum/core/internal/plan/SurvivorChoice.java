package dev.requorum.core.internal.plan;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Survivor;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the voter to rebuild from.
 *
 * <p>All voters that answer are ranked by raft term, raft index and revision, and the lowest
 * ordinal wins a tie. Never chosen: learners (they do not vote), members of another cluster (they
 * do not count as answering), members whose data is empty or was replaced, and members whose name
 * is not one of the cluster's pods. A voter that the alarm CORRUPT names may be sound, and comes
 * last. With that alarm, a human approves any choice ({@link Clearance}).
 *
 * <p>If no voter answers, a voter that was restarted without a quorum may be chosen. It runs with
 * its data and serves no clients, so only its last seen revision is known ({@link
 * Survivor.Basis#LAST_SEEN}). It cannot be ranked, so it qualifies only if all other voters are
 * gone for good.
 *
 * <p>Not guaranteed: that the survivor has every acknowledged write. The raft index is the
 * committed one; etcd does not report the length of a member's uncommitted log tail.
 */
public final class SurvivorChoice {

  private SurvivorChoice() {}

  /** The freshest qualified voter; empty if none qualifies. */
  public static Optional<Survivor> choose(
      ClusterRef cluster, Assessment assessment, LastKnown known, WorkloadView workload) {
    return assessment.up().isEmpty()
        ? onlyWaiting(cluster, assessment, known, workload)
        : freshest(cluster, assessment, known, workload);
  }

  public static Optional<Survivor> choose(Situation now) {
    return choose(now.seen().goal().cluster(), now.assessment(), now.known(), now.workload());
  }

  /**
   * Finds members that are only down and were last seen at a later revision than the survivor's,
   * latest first; none without a survivor. The recovery waits for them until the grace period ends,
   * then passes them over. Members that are gone for good do not count: writes that only they had
   * are lost.
   */
  public static List<PassedOver> passedOver(Situation now) {
    long survivors = choose(now).map(Survivor::revision).orElse(Long.MAX_VALUE);
    return now.assessment().missing(Missing.DOWN).stream()
        .flatMap(voter -> now.known().member(voter.id()).stream())
        .filter(member -> member.revision() > survivors)
        .flatMap(member -> withVolume(member, now.workload()).stream())
        .sorted(Comparator.comparing(PassedOver::revision).reversed().thenComparing(PassedOver::id))
        .toList();
  }

  private static Optional<PassedOver> withVolume(KnownMember member, WorkloadView workload) {
    return workload
        .volume(member.name())
        .map(volume -> new PassedOver(member.id(), member.name(), volume.uid(), member.revision()));
  }

  /** Why none was chosen, and what a human can do. */
  static String whyNone(Assessment assessment) {
    List<String> waiting = waiting(assessment).map(Voter::name).toList();
    return waiting.isEmpty() || !assessment.up().isEmpty()
        ? Words.noSurvivor()
        : "%s cannot tell their data's age before they see a leader. Start more members until a majority runs, or delete the claims and pods of all but the one to recover from"
            .formatted(Messages.names(waiting));
  }

  private static Optional<Survivor> freshest(
      ClusterRef cluster, Assessment assessment, LastKnown known, WorkloadView workload) {
    Comparator<Voter> freshestLast =
        Comparator.comparing((Voter voter) -> !voter.status().orElseThrow().isCorrupt())
            .thenComparing(voter -> voter.status().orElseThrow(), MemberStatus.FRESHNESS)
            .thenComparing(voter -> -cluster.ordinalOf(voter.name()).orElseThrow());
    return assessment.up().stream()
        .filter(voter -> hasItsData(voter, known, workload))
        .filter(voter -> cluster.ordinalOf(voter.name()).isPresent())
        .max(freshestLast)
        .map(voter -> asSurvivor(cluster, voter));
  }

  private static boolean hasItsData(Voter voter, LastKnown known, WorkloadView workload) {
    MemberStatus status = voter.status().orElseThrow();
    boolean empty = status.raftIndex() == 0 || status.revision() == 0;
    boolean replaced = MemberVolume.isLost(voter.name(), known.member(voter.id()), workload);
    return !empty && !replaced && !status.learner();
  }

  private static Survivor asSurvivor(ClusterRef cluster, Voter voter) {
    MemberStatus has = voter.status().orElseThrow();
    int ordinal = cluster.ordinalOf(voter.name()).orElseThrow();
    return new Survivor(
        voter.id(), voter.name(), ordinal, has.raftTerm(), has.raftIndex(), has.revision());
  }

  /** The voters that run and wait for a leader. */
  private static Stream<Voter> waiting(Assessment assessment) {
    return assessment.voters().stream().filter(Voter::awaitsLeader);
  }

  private static Optional<Survivor> onlyWaiting(
      ClusterRef cluster, Assessment assessment, LastKnown known, WorkloadView workload) {
    int others = assessment.voters().size() - 1;
    boolean allOthersAreGone =
        others > 0
            ? assessment.missing(Missing.GONE).size() == others
            : learnersAreGone(known, workload);
    Optional<Voter> voter = waiting(assessment).findFirst();
    if (voter.isEmpty() || !allOthersAreGone || !isLastKnown(assessment, known)) {
      return Optional.empty();
    }
    KnownMember last = known.member(voter.get().id()).orElseThrow();
    int ordinal = cluster.ordinalOf(voter.get().name()).orElseThrow();
    return last.revision() > 0
        ? Optional.of(Survivor.lastSeenAt(last.id(), voter.get().name(), ordinal, last.revision()))
        : Optional.empty();
  }

  /**
   * The only voter would elect itself. If it waits instead, a learner was promoted after the last
   * look.
   */
  private static boolean learnersAreGone(LastKnown known, WorkloadView workload) {
    List<KnownMember> learners = known.members().stream().filter(KnownMember::learner).toList();
    return !learners.isEmpty()
        && learners.stream()
            .allMatch(one -> MemberVolume.isLost(one.name(), Optional.of(one), workload));
  }

  /** Whether the voters match the record. No member answers that could report newer ones. */
  private static boolean isLastKnown(Assessment assessment, LastKnown known) {
    List<MemberId> recorded = known.voters().stream().map(KnownMember::id).toList();
    return assessment.voters().stream().map(Voter::id).toList().equals(recorded);
  }
}
