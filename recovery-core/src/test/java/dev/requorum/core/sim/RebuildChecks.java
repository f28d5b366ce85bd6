package dev.requorum.core.sim;

import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks each act of a rebuild just before it takes effect. */
final class RebuildChecks {

  private final World world;
  private final Map<OperatorProcess, GroundTruth> truthAtLook = new HashMap<>();
  private final Map<OperatorProcess, Set<String>> runnableAtLook = new HashMap<>();
  private final Map<OperatorProcess, WorkloadView> shownAtLook = new HashMap<>();
  private final Map<String, String> survivorsByIncident = new HashMap<>();

  RebuildChecks(World world) {
    this.world = world;
  }

  /** An operator begins to look. If it is shown a stale look, {@code former} was true then. */
  void looks(OperatorProcess operator, WorkloadView shown, Optional<GroundTruth> former) {
    for (PodView view : shown.pods().value().orElse(List.of())) {
      world
          .kube
          .pod(view.name())
          .filter(pod -> pod.uid.equals(view.uid()) && couldStart(view, shown))
          .ifPresent(pod -> pod.shown = true);
    }
    shownAtLook.put(operator, shown);
    GroundTruth now = GroundTruth.of(world, operator);
    truthAtLook.put(operator, former.map(now::shownAs).orElse(now));
    runnableAtLook.put(operator, runnable());
  }

  private static boolean couldStart(PodView pod, WorkloadView shown) {
    Optional<String> attached =
        shown
            .volume(pod.name())
            .flatMap(VolumeView::persistentVolume)
            .flatMap(PersistentVolumeView::attachedTo);
    return pod.node().isPresent() && (attached.isEmpty() || attached.equals(pod.node()));
  }

  void resizes(OperatorProcess operator, OrdinalWindow to) {
    boolean manyArmed = world.kube.template.forceFlag() && to.replicas() > 1;
    world.forbid(manyArmed, "more than one member is armed: %s", to);
    boolean forGood = to.replicas() == 0 && world.kube.refusesPods;
    world.forbid(forGood, "stopped the last member although no new pod is accepted");
    if (to.replicas() == 0) {
      mustOutlastItsPod(world.member(to.start()), operator);
    }
    if (cutsOffAVoter(to)) {
      world.report.count("cuts of the StatefulSet");
      String act = "cut the StatefulSet to " + to;
      mustBeRecorded(act, World.CLUSTER.memberName(to.start()), incident -> true);
      if ((to.replicas() > 0 || !mayStopLiveCluster()) && podsAreOfNewestLife()) {
        mustBeLost(act, operator);
      }
    }
  }

  /** A claim that is marked for deletion goes with its pod. */
  private void mustOutlastItsPod(Replica survivor, OperatorProcess operator) {
    boolean doomed =
        Optional.ofNullable(shownAtLook.get(operator))
            .flatMap(shown -> shown.doomedClaim(survivor.name()))
            .isPresent();
    world.forbid(
        doomed && survivor.data().filter(world::isUsable).isPresent(),
        "stopped %s, whose data is on a claim that is being deleted",
        survivor.name());
  }

  /** Otherwise the cut stops only members that would run beside that life. */
  private boolean podsAreOfNewestLife() {
    return world.running().anyMatch(one -> world.isCurrent(one.data) && world.kube.has(one.pod))
        || world.kube.everyClaim.values().stream()
            .anyMatch(claim -> claim.data(world.directory()).filter(world::isCurrent).isPresent());
  }

  /** A human asked for a restore. */
  private boolean mayStopLiveCluster() {
    return world.rebuilding().filter(one -> one.request().isPresent()).isPresent();
  }

  private boolean cutsOffAVoter(OrdinalWindow to) {
    Stream<DataDir> started = world.currentData().filter(data -> data.base.isPresent());
    return started.max(Comparator.comparingInt(data -> data.commit)).stream()
        .flatMap(data -> data.members.stream())
        .filter(member -> !member.learner())
        .map(member -> World.ordinal(member.podName()))
        .anyMatch(ordinal -> world.kube.window.contains(ordinal) && !to.contains(ordinal));
  }

  void arms(OperatorProcess operator, String survivor, String incident) {
    world.report.count("arms");
    String act = "armed " + survivor;
    mustBeRecorded(act, survivor, one -> one.id().equals(incident) && one.noReturnAt().isPresent());
    mustBeTheOnlySurvivor(incident, survivor);
    mustBeLost(act, operator);
    mustBeFenced(act, operator, Set.of());
  }

  void restores(OperatorProcess operator, String survivor) {
    world.report.count("restores");
    String act = "restored " + survivor;
    mustBeRecorded(act, survivor, incident -> incident.newDirectory().isPresent());
    world.rebuilding().ifPresent(incident -> mustBeTheOnlySurvivor(incident.id(), survivor));
    mustBeLost(act, operator);
    mustBeFenced(act, operator, Set.of());
  }

  void restarts(OperatorProcess operator, Pod pod) {
    if (world.kube.template.forceFlag() && !pod.template.forceFlag()) {
      String act = "restarted " + pod.name + " with the flag";
      mustBeLost(act, operator);
      mustBeFenced(act, operator, Set.of(pod.name));
    }
  }

  /** A member starts with the flag, and is about to drop the others. */
  void forces(String pod, String incident, DataDir data) {
    world.report.count("members forced");
    mustBeTheOnlySurvivor(incident, pod);
    world.forbid(!data.copied, "%s was forced on its original data", pod);
  }

  private void mustBeRecorded(String act, String survivor, Predicate<Incident> allowsIt) {
    boolean recorded =
        world.isSurvivor(survivor) && world.rebuilding().filter(allowsIt).isPresent();
    world.forbid(!recorded, "%s although no record says so", act);
  }

  private void mustBeTheOnlySurvivor(String incident, String name) {
    String first = survivorsByIncident.computeIfAbsent(incident, any -> name);
    world.forbid(!first.equals(name), "%s and %s are survivors of one incident", first, name);
  }

  /** Nothing may speak for a living majority both now and when the operator looked. */
  private void mustBeLost(String act, OperatorProcess operator) {
    GroundTruth now = GroundTruth.of(world, operator);
    GroundTruth then = truthAtLook.getOrDefault(operator, now);
    boolean may = now.witnessesAllowIt() && then.witnessesAllowIt();
    world.forbid(may, "%s although etcd or Kubernetes spoke for a majority that may be alive", act);
    boolean lives =
        now.majorityLives()
            && then.majorityLives()
            && now.silenceNoticed()
            && then.silenceNoticed();
    world.forbid(lives, "%s while a majority was alive", act);
  }

  /** No voter may be able to run both now and when the operator looked. */
  private void mustBeFenced(String act, OperatorProcess operator, Set<String> except) {
    Set<String> then = runnableAtLook.getOrDefault(operator, Set.of());
    for (String pod : runnable()) {
      world.forbid(then.contains(pod) && !except.contains(pod), "%s although %s can run", act, pod);
    }
  }

  /** The voters that run or that a kubelet would start, unless nobody can know of them. */
  private Set<String> runnable() {
    Set<MemberId> removed = world.removedMembers();
    Predicate<DataDir> votes =
        data -> world.isCurrent(data) && data.isVoter() && !removed.contains(data.id);
    Set<String> pods = new TreeSet<>();
    for (Etcd one : world.etcd.running) {
      if (votes.test(one.data) && isKnown(one.pod, one.machine)) {
        pods.add(one.name);
      }
    }
    for (Machine machine : world.kube.machines) {
      for (Pod pod : machine.assigned) {
        if (isKnown(pod, machine) && pod.claim.data(world.directory()).filter(votes).isPresent()) {
          pods.add(pod.name);
        }
      }
    }
    return pods;
  }

  /**
   * The API server has the pod. Or a look has shown it, and its node has been silent for so long
   * that every look shows that.
   */
  private boolean isKnown(Pod pod, Machine machine) {
    boolean silent = machine.silentFor >= Machine.SILENCE_NOTICED_AFTER + World.STALEST;
    return machine.exists
        && !machine.outOfService
        && (world.kube.has(pod) || (silent && pod.shown));
  }
}
