package dev.requorum.core.internal.growth;

import dev.requorum.core.disk.DiskWords;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * Finds the members that are to be replaced for their data. That takes two witnesses: its etcd
 * crashes and its disk is shown to be damaged or empty, or it has differed twice from a majority.
 */
record BadData(GrowthContext context) {
  /** A learner that never answered has an empty disk by rights. */
  Optional<NextStep> replaceDamaged(boolean learners) {
    MemberDisks disks = new MemberDisks(context.seen, context.record);
    for (Member member : context.ours) {
      if (member.learner() == learners
          && context.wasSeen(member.id())
          && disks.isDamaged(member.id())) {
        String why =
            "The disk of %s %s"
                .formatted(member.podName(), DiskWords.state(disks.of(member.id()).orElseThrow()));
        return Optional.of(new Replacing(context, member, Reason.MEMBER_DAMAGED, why).next());
      }
    }
    return Optional.empty();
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

  private List<MemberId> confirmed() {
    return new HashChecks(context.seen, context.assessment, context.record).confirmed();
  }
}
