package dev.requorum.core.sim;

import dev.requorum.ports.etcd.MemberId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

final class FenceFirst implements Invariant {
  static final String PROMISE =
      "Fence first: no data is copied or forced while the operator could see that a voter can still run";

  private final Map<OperatorProcess, Set<String>> runnableAtLook = new HashMap<>();
  private final World world;

  FenceFirst(World world) {
    this.world = world;
  }

  @Override
  public World world() {
    return world;
  }

  void looks(OperatorProcess operator) {
    runnableAtLook.put(operator, runnable());
  }

  /** No operator can keep a human from starting the member. The copy must then never be used. */
  void copies(String survivor, boolean inUse) {
    boolean startedByHand = world.report.times("event SCALE") > 0;
    forbid(inUse && !startedByHand, "the database of %s was read while it ran", survivor);
  }

  void starts(Pod pod, Optional<String> directory) {
    forbid(
        pod.claim.torn.contains(directory.orElse("")),
        "%s started on a copy of a database that was in use",
        pod.name);
  }

  /** No voter may be able to run both now and when the operator looked. */
  void mustBeFenced(String act, OperatorProcess operator, Set<String> except) {
    Set<String> then = runnableAtLook.getOrDefault(operator, Set.of());
    for (String pod : runnable()) {
      forbid(then.contains(pod) && !except.contains(pod), "%s although %s can run", act, pod);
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
