package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.OrdinalWindow;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

final class TwoWitnesses implements Invariant {
  static final String PROMISE =
      "Two witnesses: no rebuild stops a voter or makes a new directory while etcd or Kubernetes shows a majority that may be alive. A live cluster is stopped only if a human has asked to go back";

  private final Map<OperatorProcess, GroundTruth> truthAtLook = new HashMap<>();
  private final World world;

  TwoWitnesses(World world) {
    this.world = world;
  }

  @Override
  public World world() {
    return world;
  }

  /** If the operator is shown a stale look, {@code former} was true then. */
  void looks(OperatorProcess operator, Optional<GroundTruth> former) {
    GroundTruth now = GroundTruth.of(world, operator);
    truthAtLook.put(operator, former.map(now::shownAs).orElse(now));
  }

  void cutsVoterOff(String act, OperatorProcess operator, OrdinalWindow to) {
    if ((to.replicas() > 0 || !mayStopLiveCluster()) && podsAreOfNewestLife()) {
      mustBeLost(act, operator);
    }
  }

  /** Nothing may speak for a living majority both now and when the operator looked. */
  void mustBeLost(String act, OperatorProcess operator) {
    GroundTruth now = GroundTruth.of(world, operator);
    GroundTruth then = truthAtLook.getOrDefault(operator, now);
    boolean may = now.witnessesAllowIt() && then.witnessesAllowIt();
    forbid(may, "%s although etcd or Kubernetes spoke for a majority that may be alive", act);
    boolean lives =
        now.majorityLives()
            && then.majorityLives()
            && now.silenceNoticed()
            && then.silenceNoticed();
    forbid(lives, "%s while a majority was alive", act);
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
}
