package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks each ticket, change of the membership and deletion of a claim before it takes effect. */
record GrowthChecks(World world) {

  void tells(InitialCluster content) {
    long joiners =
        content.members().keySet().stream().filter(name -> World.ordinal(name) >= 0).count();
    boolean safe = content.isSealed() || joiners == 1;
    world.forbid(!safe, "this lets more than one member join, or none: %s", content);
    if (content.state() == InitialCluster.State.EXISTING) {
      world.leaders().stream()
          .flatMap(leader -> leader.data.members.stream())
          .filter(one -> !one.learner() && content.names(one.podName()))
          .forEach(
              voter -> world.report.wrong("gave a ticket to %s, which votes", voter.podName()));
    }
  }

  /**
   * Only etcd knows how far a learner is that serves no clients yet, also if it begins to after the
   * operator has asked.
   */
  void promotes(MemberId learner, OperatorProcess operator) {
    world.report.count("promotions asked for");
    boolean behind =
        operator.learnersBehind.contains(learner) && learnersBehind().contains(learner);
    world.forbid(behind, "promoted %s although it said that it is behind", learner);
  }

  List<MemberId> learners() {
    return world.leaders().stream()
        .flatMap(leader -> leader.data.members.stream())
        .filter(Member::learner)
        .map(Member::id)
        .toList();
  }

  /** The operator cannot ask a learner whose pod was deleted by force. */
  List<MemberId> learnersBehind() {
    return world
        .running()
        .filter(one -> world.kube.has(one.pod))
        .filter(one -> one.serves && !one.data.isVoter() && isBehind(one))
        .map(one -> one.data.id)
        .toList();
  }

  private boolean isBehind(Etcd learner) {
    long latest = world.leaders().stream().mapToLong(one -> one.data.revision).max().orElse(0);
    return learner.data.revision + 2 < 0.9 * latest;
  }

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
      needed.ifPresent(
          one -> world.report.wrong("removed %s, which has its volume", one.podName()));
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
    world.forbid(
        sound && !claim.terminating, "set the volume of %s aside, whose data is sound", member);
    world.forbid(
        world.record().replacements().stream().noneMatch(one -> one.name().equals(member)),
        "set the volume of %s aside although no record says so",
        member);
  }

  /** Until the seal, a learner can lose its disk and join again under its id. */
  private boolean isLearnerThatHadMore(DataDir data) {
    return !data.isVoter()
        && world.disks.ofSameMember(data).anyMatch(other -> other.revision > data.revision);
  }

  /** No operator can know that the leader ends while it stands still before it acts. */
  void discards(String member, Claim claim, OperatorProcess operator) {
    world.report.count("volumes discarded");
    boolean inUse =
        world.leaders().stream()
            .flatMap(leader -> leader.data.members.stream())
            .anyMatch(one -> one.podName().equals(member) && world.dataOf(one).isPresent());
    boolean toKeep =
        world.record().volumesToKeep().contains(claim.uid)
            || claim.marks.kept().stream()
                .anyMatch(
                    kept ->
                        Stream.concat(
                                world.unacknowledged(),
                                world.rebuilding().map(Incident::id).stream())
                            .anyMatch(kept.incident()::equals));
    boolean hasLostLife =
        world
            .unacknowledged()
            .anyMatch(
                incident ->
                    claim.holds(
                        data -> data.epoch.isOf(incident) && world.records.toldLossOf(data.epoch)));
    String act = "discarded the volume of " + member;
    world.forbid(inUse, "%s, which is a member", act);
    boolean led = !world.leaders().isEmpty() || operator.decidedUnderLeader;
    world.forbid(!led && !claim.directories.isEmpty(), "%s while nobody leads", act);
    world.forbid(toKeep || hasLostLife, "%s, which was to be kept", act);
    world.durability.mustNotBeLastCopy(act, claim.directories.values());
  }
}
