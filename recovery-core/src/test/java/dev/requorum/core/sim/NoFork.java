package dev.requorum.core.sim;

import dev.requorum.core.volumes.CopiedData;
import dev.requorum.ports.ClusterRef;
import java.util.List;

record NoFork(World world) implements Invariant {
  static final String PROMISE =
      "No fork: two clusters never take writes at once, and after a rebuild the former cluster serves again only if the rebuilt data was reported lost";

  void lead(List<Etcd> leaders) {
    forbid(leaders.size() > 1, "two clusters take writes: %s", leaders);
  }

  void isRebuilt(String incident) {
    forbid(
        world.lives.of(incident).isPresent(),
        "the cluster was rebuilt twice for incident %s",
        incident);
  }

  void serves(Epoch epoch, String what) {
    forbid(epoch.givenUp, "%s %s although a former life had gone on", epoch, what);
    for (Epoch other : world.lives.all()) {
      boolean fork = other.established && !other.givenUp && !epoch.isOrDescendsFrom(other);
      forbid(fork, "%s %s although %s had begun", epoch, what, other);
    }
  }

  void follows(Etcd one, Etcd leader) {
    boolean rivals = one.leads && one.data.term == leader.data.term;
    forbid(rivals, "%s and %s lead in one term", leader.name, one.name);
  }

  void undoesCommitted(Etcd one, Etcd leader) {
    broken("%s was told by %s to undo what it had committed", one.name, leader.name);
  }

  void startsEmpty(DataDir fresh, String pod) {
    boolean stranger =
        world.disks.all().findAny().isPresent()
            && world.disks.all().noneMatch(data -> data.cluster.equals(fresh.cluster));
    forbid(stranger, "%s started an empty cluster beside the one there was", pod);
  }

  /** An etcd that is started on a copy in another namespace takes part in the original cluster. */
  void volumesAreCopied() {
    ClusterRef drill = new ClusterRef("drill", World.CLUSTER.name());
    for (DataDir data : world.claimedData().toList()) {
      boolean started = CopiedData.original(data.peerUrls(), drill).isEmpty();
      forbid(started, "member %s runs twice", data.id);
    }
  }
}
