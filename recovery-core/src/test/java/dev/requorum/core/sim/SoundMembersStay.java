package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import java.util.Optional;
import java.util.stream.Stream;

record SoundMembersStay(World world) implements Invariant {
  static final String PROMISE =
      "A member that the operator sees as a voter with sound data is removed only if the cluster shrinks or its claim was deleted, and no other cluster is asked to change its members";

  void removes(MemberId id, OperatorProcess operator) {
    world.report.count("removals");
    for (Etcd leader : world.leaders()) {
      Optional<Member> needed =
          leader
              .data
              .listed(id)
              .filter(
                  one ->
                      isNeeded(one, leader.data, operator)
                          && operator
                              .staleView
                              .filter(world.member(one.podName())::wasBoundAgainAfter)
                              .isEmpty());
      needed.ifPresent(one -> broken("removed %s, which has its volume", one.podName()));
    }
  }

  private boolean isNeeded(Member member, DataDir led, OperatorProcess operator) {
    return !member.learner()
        && !seemedALostLearner(member, operator)
        && !(losesItsClaim(member) && led.voters() > 1)
        && World.ordinal(member.podName()) < Math.min(world.size, operator.sizeOfTurn)
        && world.dataOf(member).filter(data -> data.cluster.equals(led.cluster)).isPresent();
  }

  /** Nothing can take the deletion of a claim back, so such a member has to leave its volume. */
  private boolean losesItsClaim(Member member) {
    return world.member(member.podName()).claim().filter(claim -> claim.terminating).isPresent();
  }

  /**
   * On a stale look a sound learner can seem lost, and etcd removes it even if it votes by then.
   */
  private static boolean seemedALostLearner(Member member, OperatorProcess operator) {
    return operator.staleView.isPresent() && operator.learners.contains(member.id());
  }

  void setsAside(String member, Claim claim) {
    world.report.count("volumes set aside");
    boolean sound =
        claim
            .data(world.directory())
            .filter(data -> !data.isBad() && !world.removedMembers().contains(data.id))
            .filter(data -> !isLearnerThatHadMore(data))
            .isPresent();
    forbid(sound && !claim.terminating, "set the volume of %s aside, whose data is sound", member);
  }

  /** Until the seal, a learner can lose its disk and join again under its id. */
  private boolean isLearnerThatHadMore(DataDir data) {
    return !data.isVoter()
        && world.disks.ofSameMember(data).anyMatch(other -> other.revision > data.revision);
  }

  void asks(Stream<Etcd> members, OperatorProcess operator, String what) {
    boolean foreign = members.anyMatch(one -> one.data.foreign);
    forbid(foreign && operator.sawOtherCluster, "asked another cluster to %s", what);
  }
}
