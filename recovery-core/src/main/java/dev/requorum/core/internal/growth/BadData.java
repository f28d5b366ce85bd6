package dev.requorum.core.internal.growth;

import dev.requorum.core.disk.DiskWords;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.etcd.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * Finds the members that are to be replaced for their data. That takes two witnesses: its etcd
 * crashes and its disk is shown to be of no use, or it has differed twice from a majority.
 */
record BadData(GrowthContext context) {
  Optional<NextStep> replaceDamaged(boolean learners) {
    return context.ours.stream()
        .filter(member -> member.learner() == learners)
        .flatMap(
            member ->
                fault(member.id())
                    .map(fault -> "The disk of %s %s".formatted(member.podName(), fault))
                    .map(why -> new Replacing(context, member, Reason.MEMBER_DAMAGED, why).next())
                    .stream())
        .findFirst();
  }

  /** A learner that never answered has an empty disk by rights. */
  private Optional<String> fault(MemberId id) {
    MemberDisks disks = new MemberDisks(context.seen, context.record);
    if (disks.isDamaged(id)) {
      return disks
          .of(id)
          .filter(disk -> context.wasSeen(id) || disk.state() != DiskContent.State.EMPTY)
          .map(DiskWords::state);
    }
    if (!disks.crashes(id)) {
      return Optional.empty();
    }
    return disks.hasDataOfFormerMember(id)
        ? Optional.of("has the data of a member that was removed")
        : Optional.of(DiskWords.WENT_BACK).filter(any -> disks.wentBackInTime(id));
  }

  Optional<NextStep> replaceCorrupt() {
    List<MemberId> corrupt = confirmed();
    boolean hasMajority = corrupt.size() < context.assessment.voters().size();
    return context.ours.stream()
        .filter(member -> hasMajority && corrupt.contains(member.id()))
        .findFirst()
        .map(
            member ->
                new Replacing(
                        context,
                        member,
                        Reason.MEMBER_CORRUPT,
                        "The data of %s differs from that of the majority"
                            .formatted(member.podName()))
                    .next());
  }

  /** A new member would copy the leader's data, and could make a majority of wrong data. */
  Optional<NextStep> awaitEqualData() {
    if (context.record.differing().isEmpty()) {
      return Optional.empty();
    }
    if (!confirmed().isEmpty()) {
      return Optional.of(
          Alarms.noMajority(
              context.assessment.voters().stream().map(Voter::name).sorted().toList(),
              context.assessment.voters().size()));
    }
    String absent =
        context.assessment.missing().stream()
            .findFirst()
            .map(voter -> ", when %s answers".formatted(voter.name()))
            .orElse("");
    return Optional.of(
        NextStep.hold(
            Reason.COMPARING_MEMBERS,
            "The voters had different data, and are compared again" + absent));
  }

  /** Nobody is told that all is well, and no member copies data, before former data is compared. */
  Optional<NextStep> awaitFirstComparison() {
    return new HashChecks(context.seen, context.assessment, context.record).isAwaited()
        ? Optional.of(
            NextStep.hold(
                Reason.COMPARING_MEMBERS,
                "Comparing the voters, which have started on former data"))
        : Optional.empty();
  }

  private List<MemberId> confirmed() {
    return new HashChecks(context.seen, context.assessment, context.record).confirmed();
  }
}
