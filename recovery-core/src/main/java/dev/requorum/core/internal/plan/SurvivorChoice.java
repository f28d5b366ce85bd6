package dev.requorum.core.internal.plan;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.MemberId;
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
 * Chooses the voter to rebuild from: the one that a human names, or else the best {@link
 * Candidate}.
 *
 * <p>Voters are ranked by the term and index of their last entry, whether they run or not. Never
 * chosen: learners (they do not vote), members with the data of another cluster, members whose data
 * is empty or was replaced, and members whose name is not one of the cluster's pods. A voter whose
 * data is in doubt may be sound, and comes last. A human approves such a choice ({@link
 * Clearance}).
 *
 * <p>A voter that was restarted without a quorum serves no clients. If its disk was not read, only
 * its last seen revision is known. It cannot be ranked then, so it qualifies only if all other
 * voters are gone for good, or were added by hand. A human approves the latter.
 *
 * <p>Not guaranteed: that the survivor has every acknowledged write.
 */
public final class SurvivorChoice {
  private SurvivorChoice() {}

  /** Empty if no voter qualifies, or the one that a human names does not. */
  public static Optional<Survivor> choose(Situation now) {
    Optional<String> chosen = now.chosenSurvivor();
    if (chosen.isPresent()) {
      return voters(now)
          .filter(voter -> voter.name().equals(chosen.get()))
          .findAny()
          .flatMap(
              voter ->
                  Candidate.of(voter, now).map(Candidate::survivor).or(() -> lastSeen(voter, now)));
    }
    return voters(now)
        .flatMap(voter -> Candidate.of(voter, now).stream())
        .max(Candidate.rank())
        .map(Candidate::survivor)
        .filter(best -> !onlyFailsToStart(now))
        .or(() -> onlyWaiting(now));
  }

  /**
   * Whether a majority has whole disks, and no voter shows that etcd can start. A rebuilt member
   * would not start either. A voter that is alone shows nothing by waiting for a leader, unless its
   * disk lists another one.
   */
  private static boolean onlyFailsToStart(Situation now) {
    int size = now.assessment().voters().size();
    List<Voter> left =
        voters(now)
            .filter(voter -> !now.disks().hasAppliedItsRemoval(voter.id(), now.assessment()))
            .toList();
    long whole =
        left.stream()
            .flatMap(voter -> now.disks().of(voter.id()).stream())
            .filter(disk -> disk.state() == DiskContent.State.WHOLE)
            .count();
    return !now.known().diverged()
        && whole >= QuorumRule.majority(left.size())
        && voters(now)
            .noneMatch(
                voter ->
                    voter.isUp()
                        || (voter.awaitsLeader()
                            && (size > 1 || now.disks().listsUnknownVoter(voter.id()))));
  }

  /**
   * Finds members that are down and were last seen at a later revision than the survivor's, latest
   * first; none without a survivor. Members that are gone for good do not count: writes that only
   * they had are lost. Nor do those whose whole log is no later than the survivor's.
   */
  public static List<PassedOver> passedOver(Situation now) {
    Optional<Survivor> survivor = choose(now);
    long survivors = survivor.map(Survivor::revision).orElse(Long.MAX_VALUE);
    return now.assessment().missing(Missing.DOWN).stream()
        .flatMap(voter -> now.known().member(voter.id()).stream())
        .filter(
            member ->
                member.revision() > survivors && !hasAllOf(member, survivor.orElseThrow(), now))
        .flatMap(member -> withVolume(member, now.workload()).stream())
        .sorted(Comparator.comparing(PassedOver::revision).reversed().thenComparing(PassedOver::id))
        .toList();
  }

  private static boolean hasAllOf(KnownMember other, Survivor survivor, Situation now) {
    Optional<LogPosition> kept =
        now.disks().of(survivor.id()).flatMap(DiskContent::lastUsableEntry);
    Optional<LogPosition> its =
        now.disks().of(other.id()).flatMap(DiskContent::log).map(DiskContent.Log::last);
    return other.id().equals(survivor.id())
        || (kept.isPresent() && its.filter(last -> last.compareTo(kept.get()) <= 0).isPresent());
  }

  private static Optional<PassedOver> withVolume(KnownMember member, WorkloadView workload) {
    return workload
        .volume(member.name())
        .map(volume -> new PassedOver(member.id(), member.name(), volume.uid(), member.revision()));
  }

  /** Why none was chosen, and what a human can do. */
  static String whyNone(Situation now) {
    if (now.chosenSurvivor().isPresent()) {
      return "%s was chosen as the survivor, but is no voter with data that is known to be usable. Choose another one, or take the choice back"
          .formatted(now.chosenSurvivor().get());
    }
    if (onlyFailsToStart(now)) {
      return "No member starts, although no damage was found on a majority of the disks. Correct what keeps them from starting, or choose the survivor if their logs blame the data";
    }
    List<String> waiting = voters(now).filter(Voter::awaitsLeader).map(Voter::name).toList();
    return waiting.isEmpty() || !now.assessment().up().isEmpty()
        ? withUnreadVolume(now).orElseGet(Words::noSurvivor)
        : "%s cannot tell their data's age before they see a leader. Start more members until a majority runs, or choose the survivor"
            .formatted(Messages.names(waiting));
  }

  private static Optional<String> withUnreadVolume(Situation now) {
    return now.assessment().missing(Missing.DOWN).stream()
        .filter(
            voter ->
                now.workload().volume(voter.name()).isPresent()
                    && now.disks().describe(voter.id()).isEmpty())
        .findFirst()
        .map(
            voter ->
                Words.around(
                    "%s may have usable data, but its disk cannot be read: "
                        .formatted(voter.name()),
                    voter.detail(),
                    ". Make its pod run. If its log blames the data, put its volume aside"));
  }

  private static Optional<Survivor> onlyWaiting(Situation now) {
    Assessment assessment = now.assessment();
    int others = assessment.voters().size() - 1;
    long outsiders =
        assessment.missing(Missing.DOWN).stream()
            .filter(voter -> now.seen().goal().cluster().ordinalOf(voter.name()).isEmpty())
            .count();
    boolean allOthersAreGone =
        others > 0
            ? assessment.missing(Missing.GONE).size() + outsiders == others
            : noLearnerComesBack(now);
    return voters(now)
        .filter(voter -> allOthersAreGone && isLastKnown(assessment, now.known()))
        .flatMap(voter -> lastSeen(voter, now).stream())
        .findFirst();
  }

  /** A voter that runs and waits for a leader, as it was last seen. */
  private static Optional<Survivor> lastSeen(Voter voter, Situation now) {
    return now.known()
        .member(voter.id())
        .filter(last -> voter.awaitsLeader() && last.revision() > 0)
        .map(
            last ->
                Survivor.lastSeenAt(
                    last.id(),
                    voter.name(),
                    now.seen().goal().cluster().ordinalOf(voter.name()).orElseThrow(),
                    last.revision()));
  }

  /**
   * The only voter would elect itself. If it waits instead, a learner was promoted after the last
   * look.
   */
  private static boolean noLearnerComesBack(Situation now) {
    List<KnownMember> learners =
        now.known().members().stream().filter(KnownMember::learner).toList();
    return !learners.isEmpty() && learners.stream().allMatch(now::cannotComeBack);
  }

  /** Whether the voters match the record. No member answers that could report newer ones. */
  private static boolean isLastKnown(Assessment assessment, LastKnown known) {
    List<MemberId> recorded = known.voterIds();
    return assessment.voters().stream().map(Voter::id).toList().equals(recorded);
  }

  private static Stream<Voter> voters(Situation now) {
    return now.assessment().voters().stream();
  }
}
