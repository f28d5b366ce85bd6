package dev.requorum.core.sim;

import static dev.requorum.ports.Outcome.done;
import static dev.requorum.ports.Outcome.refused;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One operator's restores and copies. */
record RestoreActs(World world, Kube kube, Seat seat) implements Restoration {

  /** More of them in a row than any story has. */
  private static final int OPERATORS_THAT_DIE = 5;

  @Override
  public Fact<Optional<RestoreView>> find(ClusterRef cluster) {
    return kube.fact(WorkloadPart.PODS, kube.restore.map(RestorePod::view));
  }

  @Override
  public Fact<Remains> remains(ClusterRef cluster) {
    Optional<Backup> newest = world.disks.newestBackup;
    Map<String, String> left = kube.volumesLeft();
    return newest.isEmpty()
        ? Fact.known(Remains.nothing())
        : kube.fact(WorkloadPart.VOLUMES, new Remains(newest, left, left.keySet()));
  }

  @Override
  public Fact<Optional<String>> rehearse(ClusterRef cluster, Strategy strategy) {
    return Fact.known(kube.refusesPods ? Optional.of(Kube.REFUSAL) : Optional.empty());
  }

  @Override
  public Outcome restore(ClusterRef cluster, StatefulSetView seen, RestoreOrder order) {
    if (kube.restore.isPresent()) {
      boolean same = kube.restore.get().order.directory().equals(order.directory());
      return same ? done() : refused("another restore is there");
    }
    if (!seen.isStill(kube.statefulSet())) {
      return refused("the StatefulSet changed meanwhile");
    }
    if (!kube.rests()) {
      return refused("members run");
    }
    boolean toBeMade = order.backup().isPresent() && order.volumeUid().isEmpty();
    Kube.Claim seenClaim = new Kube.Claim(order.volumeUid(), false);
    if (!kube.claim(order.survivor()).map(seenClaim::equals).orElse(toBeMade)) {
      return refused("claim of " + order.survivor() + " is another one by now");
    }
    if (kube.refusesPods) {
      return refused(Kube.REFUSAL);
    }
    world.rebuildGuard.restores(seat, order.survivor());
    String uid = kube.nextUid("uid");
    kube.restore = Optional.of(new RestorePod(order, uid, kube.ensureClaim(order.survivor())));
    return done();
  }

  @Override
  public Outcome mark(ClusterRef cluster, List<VolumeMark> marks) {
    for (VolumeMark mark : marks) {
      Kube.Claim claim = kube.claims.get(mark.member());
      if (claim == null || !mark.uid().equals(claim.uid())) {
        return refused("claim of " + mark.member() + " is another one by now");
      }
      kube.marks.put(mark.uid(), mark.marks());
    }
    return done();
  }

  @Override
  public Outcome discard(ClusterRef cluster, String uid) {
    kube.restore.filter(pod -> pod.uid.equals(uid)).ifPresent(this::delete);
    return done();
  }

  private void delete(RestorePod pod) {
    pod.delete();
    world.forbid(++pod.deletions > OPERATORS_THAT_DIE, "deleted a terminating pod again and again");
  }
}
