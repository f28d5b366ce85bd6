package dev.requorum.core.sim;

import static dev.requorum.ports.Outcome.done;
import static dev.requorum.ports.Outcome.refused;

import dev.requorum.core.backup.RestorableBackups;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Versions;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadQuery;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Strategy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Kubernetes as it answers one operator. Each act checks its own precondition. */
record KubePorts(World world, ControlPlane kube, OperatorProcess operator)
    implements Workload, Restoration {

  /** More of them in a row than any story has. */
  private static final int OPERATORS_THAT_DIE = 5;

  @Override
  public WorkloadView observe(ClusterRef cluster) {
    Optional<World.Look> former = operator.staleLook();
    operator.staleView = former.map(World.Look::view);
    WorkloadView shown = former.map(World.Look::view).orElseGet(kube::view);
    world.knowable.looks(
        operator, shown, former.map(World.Look::gone).orElseGet(kube::goneVolumes));
    world.checks.looks(operator, former.map(look -> look.truths().get(operator)));
    return shown;
  }

  @Override
  public WorkloadView observe(ClusterRef cluster, WorkloadQuery query) {
    return observe(cluster).withHeartbeats(kube.heartbeats(query.nodes()));
  }

  @Override
  public Set<String> unchangedPods(
      ClusterRef cluster, Set<String> members, String from, String to) {
    int first = Integer.parseInt(from);
    int last = Integer.parseInt(to);
    Set<String> unchanged = new HashSet<>();
    if (first <= last && !kube.unreadable.contains(WorkloadPart.PODS)) {
      unchanged.addAll(members);
      kube.podHistory.subList(first, last).forEach(unchanged::remove);
    }
    return unchanged;
  }

  @Override
  public Outcome resize(ClusterRef cluster, StatefulSetView seen, OrdinalWindow window) {
    if (kube.window.equals(window)) {
      return done();
    }
    if (changedSince(seen)) {
      return changed();
    }
    world.checks.resizes(operator, window);
    kube.window = window;
    kube.generation++;
    return done();
  }

  @Override
  public Outcome arm(ClusterRef cluster, StatefulSetView seen, String survivor, String incident) {
    OrdinalWindow alone = OrdinalWindow.only(cluster.ordinalOf(survivor).orElseThrow());
    if (kube.template.armedFor().equals(Optional.of(incident)) && kube.window.equals(alone)) {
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
    world.checks.arms(operator, survivor, incident);
    kube.armFor(Optional.of(incident));
    kube.window = alone;
    return done();
  }

  @Override
  public Outcome disarm(ClusterRef cluster, StatefulSetView seen) {
    if (changedSince(seen)) {
      return changed();
    }
    if (kube.statefulSet().armed()) {
      kube.armFor(Optional.empty());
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
    kube.initialClusterVersion++;
    return done();
  }

  @Override
  public Outcome setVersion(
      ClusterRef cluster, StatefulSetView seen, String imageTag, Optional<DowngradeMark> mark) {
    if (kube.imageTag.equals(imageTag) && kube.downgrade.equals(mark)) {
      return done();
    }
    if (changedSince(seen)) {
      return changed();
    }
    kube.setImageTag(imageTag);
    kube.downgrade = mark;
    return done();
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster, Optional<InitialCluster> seen, InitialCluster content) {
    return writeInitialCluster(cluster, seen, content, Versions.unknown());
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster,
      Optional<InitialCluster> seen,
      InitialCluster content,
      Versions versions) {
    if (kube.initialCluster.equals(Optional.of(content))) {
      return done();
    }
    if (!kube.initialCluster.equals(seen)
        || versions.initialClusterChanged(Long.toString(kube.initialClusterVersion))) {
      world.report.count("conflicting writes");
      return replaced("the initial cluster");
    }
    world.checks.memory.tells(content);
    kube.initialCluster = Optional.of(content);
    kube.generationWhenTold = kube.generation;
    kube.initialClusterVersion++;
    return done();
  }

  @Override
  public Outcome restartPod(ClusterRef cluster, String pod, String uid) {
    Optional<Pod> found = kube.pod(pod);
    if (found.filter(one -> !one.uid.equals(uid)).isPresent()) {
      return replaced("pod " + pod);
    }
    found.ifPresent(one -> world.checks.restarts(operator, one));
    found.ifPresent(Pod::delete);
    found.filter(one -> one.node.isPresent()).filter(this::hasNoKubelet).ifPresent(kube::remove);
    return done();
  }

  @Override
  public Outcome discardVolume(ClusterRef cluster, String member, String uid) {
    return discardVolume(cluster, member, uid, Versions.unknown());
  }

  @Override
  public Outcome discardVolume(ClusterRef cluster, String member, String uid, Versions versions) {
    Claim claim = kube.claims.get(member);
    if (claim == null) {
      return done();
    }
    if (!claim.uid.equals(uid)) {
      return replaced("claim of " + member);
    }
    if (kube.pod(member).isPresent() || kube.window.contains(World.ordinal(member))) {
      return refused("claim of " + member + " is in use");
    }
    if (versions.claimChanged(uid, claim.version())) {
      return refused("the claim of " + member + " was changed meanwhile");
    }
    world.checks.discards(member, claim, operator);
    kube.claims.remove(member);
    return done();
  }

  @Override
  public Outcome replaceVolume(ClusterRef cluster, String member, String uid) {
    Claim claim = kube.claims.get(member);
    if (claim == null || !claim.uid.equals(uid)) {
      return done();
    }
    if (kube.reachOf(claim.volume) == Reach.MOUNTABLE && !claim.unwanted) {
      return refused("a node can mount the volume of " + member + " by now");
    }
    claim.volume.kept = true;
    kube.claims.remove(member);
    kube.pod(member).ifPresent(Pod::delete);
    kube.pod(member).filter(this::hasNoKubelet).ifPresent(kube::remove);
    return done();
  }

  @Override
  public Outcome setAside(ClusterRef cluster, PodView seen, String uid) {
    Claim claim = kube.claims.get(seen.name());
    if (claim == null || !claim.uid.equals(uid)) {
      return done();
    }
    Optional<Pod> pod = kube.pod(seen.name());
    if (!claim.terminating && pod.filter(one -> seen.isStill(one.view(kube.template))).isEmpty()) {
      return refused("the etcd of " + seen.name() + " has started or ended meanwhile");
    }
    world.checks.setsAside(seen.name(), claim);
    claim.volume.kept = true;
    claim.terminating = true;
    pod.ifPresentOrElse(Pod::delete, () -> kube.claims.remove(seen.name()));
    return done();
  }

  @Override
  public Outcome keepVolume(ClusterRef cluster, String claim, String uid) {
    Optional<Claim> found =
        kube.claims.values().stream().filter(one -> one.uid.equals(uid)).findAny();
    found.ifPresent(one -> one.volume.kept = true);
    return found.isPresent() ? done() : refused("claim " + claim + " is gone");
  }

  @Override
  public Fact<Optional<RestoreView>> find(ClusterRef cluster) {
    return kube.fact(WorkloadPart.PODS, kube.restore.map(RestorePod::view));
  }

  @Override
  public Fact<Remains> remains(ClusterRef cluster) {

    Map<String, String> left = new HashMap<>();
    Set<String> used = new HashSet<>();
    for (Volume volume : kube.claimsWithVolume().map(claim -> claim.volume).toList()) {
      PersistentVolumeView.firstClaim(volume.name).ifPresent(uid -> left.put(uid, volume.name));
      left.put(volume.claimUid, volume.name);
      used.add(volume.claimUid);
    }
    Optional<Remains> remains = Optional.empty();
    List<Backup> backups =
        RestorableBackups.of(world.buckets.record, world.logs.record, world.record());
    Map<String, String> copies = world.buckets.record.copies(world.buckets.current);
    Map<String, LogBase> bases = world.buckets.record.basesOfLogs(world.logs.chain(), backups);
    for (int i = backups.size() - 1; i >= 0; i--) {
      Optional<String> copy = Optional.ofNullable(copies.get(backups.get(i).name()));
      remains =
          Optional.of(
              new Remains(Optional.of(backups.get(i)), left, used, copy, false, remains)
                  .withBaseOfLog(Optional.ofNullable(bases.get(backups.get(i).name()))));
    }
    return remains
        .map(found -> kube.fact(WorkloadPart.VOLUMES, found))
        .orElse(Fact.known(Remains.nothing()));
  }

  @Override
  public Fact<Optional<LogRecord.Chain>> log(ClusterRef cluster) {
    return Fact.known(world.logs.chain());
  }

  @Override
  public Fact<Optional<String>> rehearse(ClusterRef cluster, Strategy strategy) {
    return Fact.known(kube.refusesPods ? Optional.of(ControlPlane.REFUSAL) : Optional.empty());
  }

  @Override
  public Fact<Optional<String>> rehearseRestore(ClusterRef cluster, RestoreOrder order) {
    return Fact.known(world.quota.answersDryRuns ? world.quota.refusal(order) : Optional.empty());
  }

  @Override
  public Outcome restore(ClusterRef cluster, StatefulSetView seen, RestoreOrder order) {
    if (kube.restore.isPresent()) {
      boolean same = kube.restore.get().order.directory().equals(order.directory());
      return same ? done() : refused("another restore is there");
    }
    if (changedSince(seen)) {
      return refused("the StatefulSet changed meanwhile");
    }
    if (!kube.rests()) {
      return refused("members run");
    }
    boolean toBeMade = order.backup().isPresent() && order.volumeUid().isEmpty();
    Predicate<Claim> asSeen = claim -> claim.uid.equals(order.volumeUid()) && !claim.terminating;
    if (!kube.claim(order.survivor()).map(asSeen::test).orElse(toBeMade)) {
      return replaced("claim of " + order.survivor());
    }
    Optional<String> refusal = world.quota.refusal(order);
    if (refusal.isPresent()) {
      throw new PortRefusal("create the restore pod", refusal.get());
    }
    world.quota.created(order);
    world.checks.restores(operator, order.survivor());
    String uid = kube.nextUid("uid");
    Claim claim = kube.ensureClaim(order.survivor(), world.timeOnMachines());
    RestorePod pod = new RestorePod(order, uid, claim, kube.template);
    pod.logLocation =
        order.timeline().flatMap(any -> world.logs.chain()).map(LogRecord.Chain::location);
    pod.made = Optional.of(world.timeOnMachines());
    kube.restore = Optional.of(pod);
    return done();
  }

  @Override
  public Outcome mark(ClusterRef cluster, List<VolumeMark> marks) {
    return mark(cluster, marks, Versions.unknown());
  }

  @Override
  public Outcome mark(ClusterRef cluster, List<VolumeMark> marks, Versions versions) {
    for (VolumeMark mark : marks) {
      Claim claim = kube.claims.get(mark.member());
      if (claim == null || !mark.uid().equals(claim.uid)) {
        return replaced("claim of " + mark.member());
      }
      if (!claim.marks.equals(mark.marks()) && versions.claimChanged(claim.uid, claim.version())) {
        return refused("the claim of " + mark.member() + " was changed meanwhile");
      }
      claim.mark(mark.marks());
    }
    return done();
  }

  @Override
  public Outcome discardEmptyVolume(
      ClusterRef cluster, StatefulSetView seen, String member, String uid) {
    Claim claim = kube.claims.get(member);
    if (claim == null || !claim.uid.equals(uid)) {
      return done();
    }
    boolean sealed = kube.initialCluster.filter(InitialCluster::isSealed).isPresent();
    if (changedSince(seen) || !kube.rests() || !sealed || !claim.seemsEmpty()) {
      return refused("the claim of " + member + " may have data");
    }
    world.report.count("empty volumes discarded");
    world.checks.lastCopy.discardsAsEmpty(member, claim);
    claim.volume.kept = true;
    kube.claims.remove(member);
    return done();
  }

  @Override
  public Outcome discard(ClusterRef cluster, String uid) {
    kube.restore.filter(pod -> pod.uid.equals(uid)).ifPresent(this::delete);
    return done();
  }

  private void delete(RestorePod pod) {
    pod.delete();
    pod.claim
        .data(Optional.of(pod.order.directory()))
        .ifPresent(made -> made.seenMade |= pod.view().state() == RestoreView.State.SUCCEEDED);
    world.checks.comesBack.forbid(
        ++pod.deletions > OPERATORS_THAT_DIE, "deleted a terminating pod again and again");
  }

  private static Outcome replaced(String what) {
    return refused(what + " is another one by now");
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
