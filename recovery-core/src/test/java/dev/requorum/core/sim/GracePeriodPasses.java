package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Survivor;
import java.time.Duration;
import java.util.Optional;

record GracePeriodPasses(World world) implements Invariant {
  static final String PROMISE =
      "A rebuild waits for the whole grace period after the last quorum that the operator could know of, unless a human has chosen the survivor or asked to go back, or the volumes are of different moments";

  void rebuilds(RecoveryPlan plan) {
    Survivor survivor = plan.survivor();
    // Only a member that answers can prove a quorum between two looks.
    boolean answered = survivor.basis() == Survivor.Basis.ANSWERED && plan.backup().isEmpty();
    if (!world.knowable.isChosen(survivor) && !world.snapshots.hasNotServed()) {
      long last =
          answered ? world.knowable.quorumLastKnownTo(survivor) : world.knowable.quorumLastSeen();
      mustHaveWaited(survivor, world.kube.second - last);
    }
  }

  /**
   * If the clocks differ, each handover between operators may add a second, and only the shorter
   * grace period is sure to have passed.
   */
  private void mustHaveWaited(Survivor survivor, long lostFor) {
    long jumps = world.report.times("event CLOCK");
    Optional<String> down = jumps == 0 ? merelyDown(survivor) : Optional.empty();
    Duration window = down.isEmpty() ? world.policy.gracePeriod() : world.policy.downGracePeriod();
    long jumped = jumps == 0 ? 0 : world.knowable.handovers();
    boolean early = !world.byHand && lostFor < window.toSeconds() - jumped - 1;
    String hope = down.map(pod -> ", while " + pod + " may come back").orElse("");
    forbid(early, "committed to a rebuild after %d seconds without a quorum%s", lostFor, hope);
  }

  /** Finds a voter that answers nobody, and whose volume is not known to be gone. */
  private Optional<String> merelyDown(Survivor survivor) {
    return world
        .currentData()
        .filter(data -> data.id.equals(survivor.id()) && world.reachableData().contains(data))
        .filter(
            data ->
                !world.readsDisks
                    || 2 * data.members.stream().filter(this::canComeBack).count() > data.voters())
        .flatMap(data -> data.members.stream())
        .filter(member -> !member.learner() && !member.id().equals(survivor.id()))
        .filter(member -> world.running(member.id()).noneMatch(one -> one.serves && !one.hangs))
        .filter(this::canComeBack)
        .map(Member::podName)
        .findFirst();
  }

  private boolean canComeBack(Member member) {
    return !member.learner()
        && !world.removedMembers().contains(member.id())
        && world.dataOf(member).filter(data -> !data.isDamaged()).isPresent()
        && world
            .member(member.podName())
            .volume()
            .filter(one -> !world.knowable.seemsGone(one))
            .isPresent();
  }
}
