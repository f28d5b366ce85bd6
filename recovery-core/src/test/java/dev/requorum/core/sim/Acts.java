package dev.requorum.core.sim;

import static dev.requorum.ports.Outcome.done;
import static dev.requorum.ports.Outcome.refused;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.Optional;
import java.util.Set;

/** One operator's acts on the workload, each with its own precondition. */
record Acts(World world, Kube kube, Seat seat) implements Workload {

  @Override
  public WorkloadView observe(ClusterRef cluster) {
    Optional<World.Look> former = Optional.empty();
    if (seat.staleLooks > 0 && seat.staleSeconds <= Math.min(world.looks.size(), World.STALEST)) {
      seat.staleLooks--;
      world.report.count("stale looks");
      former = Optional.of(world.looks.get(world.looks.size() - seat.staleSeconds));
    }
    world.commitments.looks(seat);
    world.rebuildGuard.looks(seat, former.map(look -> look.truths().get(seat)));
    return former.map(World.Look::view).orElseGet(kube::view);
  }

  @Override
  public Outcome resize(ClusterRef cluster, StatefulSetView seen, OrdinalWindow window) {
    if (kube.window.equals(window)) {
      return done();
    }
    if (changedSince(seen)) {
      return changed();
    }
    world.rebuildGuard.resizes(seat, window);
    kube.window = window;
    kube.generation++;
    return done();
  }

  @Override
  public Outcome arm(ClusterRef cluster, StatefulSetView seen, String survivor, String incident) {
    OrdinalWindow alone = OrdinalWindow.only(cluster.ordinalOf(survivor).orElseThrow());
    if (kube.armedFor.equals(Optional.of(incident)) && kube.window.equals(alone)) {
      return done();
    }
    if (changedSince(seen)) {
      return changed();
    }
    if (!kube.rests()) {
      return refused("members run");
    }
    InitialCluster told = kube.initialCluster.orElse(InitialCluster.sealed());
    if (told.state() != InitialCluster.State.NEW
        || !told.members().keySet().equals(Set.of(survivor))
        || told.directory().isEmpty()) {
      return refused("the initial cluster is not the survivor alone");
    }
    world.rebuildGuard.arms(seat, survivor, incident);
    kube.changeTemplate(true, Optional.of(incident));
    kube.window = alone;
    return done();
  }

  @Override
  public Outcome disarm(ClusterRef cluster, StatefulSetView seen) {
    if (changedSince(seen)) {
      return changed();
    }
    if (kube.statefulSet().armed()) {
      kube.changeTemplate(false, Optional.empty());
    }
    return done();
  }

  @Override
  public Outcome callOff(ClusterRef cluster, StatefulSetView seen, String incident) {
    Optional<String> mark = Optional.of(incident);
    if (kube.calledOff.equals(mark)) {
      return done();
    }
    if (changedSince(seen)) {
      return changed();
    }
    kube.calledOff = mark;
    return done();
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster, Optional<InitialCluster> seen, InitialCluster content) {
    boolean written = kube.initialCluster.equals(Optional.of(content));
    if (!written && !kube.initialCluster.equals(seen)) {
      world.report.count("conflicting writes");
      return refused("the initial cluster is another one by now");
    }
    world.growthGuard.tells(content);
    kube.initialCluster = Optional.of(content);
    return done();
  }

  @Override
  public Outcome restartPod(ClusterRef cluster, String pod, String uid) {
    Optional<Pod> found = kube.pod(pod);
    if (found.filter(one -> !one.uid.equals(uid)).isPresent()) {
      return refused("pod " + pod + " is another one by now");
    }
    world.rebuildGuard.restarts(seat, pod);
    found.ifPresent(Pod::delete);
    found.filter(one -> one.node.isPresent()).filter(this::hasNoKubelet).ifPresent(kube::remove);
    return done();
  }

  @Override
  public Outcome discardVolume(ClusterRef cluster, String member, String uid) {
    Kube.Claim claim = kube.claims.get(member);
    if (claim == null) {
      return done();
    }
    if (!claim.uid().equals(uid)) {
      return refused("claim of " + member + " is another one by now");
    }
    if (kube.pod(member).isPresent() || kube.window.contains(World.ordinal(member))) {
      return refused("claim of " + member + " is in use");
    }
    world.growthGuard.discards(member, uid);
    kube.claims.remove(member);
    return done();
  }

  @Override
  public Outcome replaceVolume(ClusterRef cluster, String member, String uid) {
    Kube.Claim claim = kube.claims.get(member);
    if (claim == null || !claim.uid().equals(uid)) {
      return done();
    }
    if (kube.reachOf(uid) == Reach.MOUNTABLE && !kube.unwanted.contains(uid)) {
      return refused("a node can mount the volume of " + member + " by now");
    }
    kube.volumes.get(uid).kept = true;
    kube.claims.remove(member);
    kube.pod(member).ifPresent(Pod::delete);
    kube.pod(member).filter(this::hasNoKubelet).ifPresent(kube::remove);
    return done();
  }

  /** Nobody would confirm its end. */
  private boolean hasNoKubelet(Pod pod) {
    return pod.node.flatMap(kube::machine).isEmpty();
  }

  private boolean changedSince(StatefulSetView seen) {
    return !seen.isStill(kube.statefulSet());
  }

  private Outcome changed() {
    world.report.count("conflicting writes");
    return refused("the StatefulSet changed meanwhile");
  }
}
