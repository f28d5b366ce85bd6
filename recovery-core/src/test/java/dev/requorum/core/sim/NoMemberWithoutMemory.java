package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.InitialCluster;

record NoMemberWithoutMemory(World world) implements Invariant {
  static final String PROMISE =
      "No member returns without its memory: only one learner at a time may join with an empty disk, and no voter does";

  void tells(InitialCluster content) {
    long joiners =
        content.members().keySet().stream().filter(name -> World.ordinal(name) >= 0).count();
    boolean safe = content.isSealed() || joiners == 1;
    forbid(!safe, "this lets more than one member join, or none: %s", content);
    if (content.state() == InitialCluster.State.EXISTING) {
      world.leaders().stream()
          .flatMap(leader -> leader.data.members.stream())
          .filter(one -> !one.learner() && content.names(one.podName()))
          .forEach(voter -> broken("gave a ticket to %s, which votes", voter.podName()));
    }
  }

  void startsEmpty(DataDir fresh, String pod) {
    boolean formerSelf =
        fresh.isVoter()
            && world.disks.ofSameMember(fresh).findAny().isPresent()
            && world
                .disks
                .all()
                .filter(data -> data.cluster.equals(fresh.cluster))
                .noneMatch(old -> old.removed.contains(fresh.id));
    forbid(formerSelf, "%s is back under its old id with an empty disk", pod);
  }
}
