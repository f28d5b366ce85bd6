package dev.requorum.core.sim;

import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.WorkloadPart;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What can happen in a move. */
enum MoveFault {
  OPERATOR_DIES_BEFORE_A_WRITE,
  OPERATOR_DIES_AFTER_A_WRITE,
  OPERATOR_STANDS_STILL,
  OPERATOR_LOSES_THE_OLD,
  KUBERNETES_UNREADABLE,
  SIDES_SEPARATED,
  LEADER_RESTARTS,
  FIRST_OLD_DOWN,
  ALL_OLD_DOWN,
  NEW_NODE_OFF,
  OWNER_TURNS_ROUND,
  FIRST_OLD_LOST,
  ALL_OLD_LOST,
  FIRST_NEW_DISK_LOST,
  LAST_NEW_DISK_LOST,
  SCALED_TOO_EARLY,
  HELM_UPGRADE,
  OLD_START_EMPTY;

  /** Whether it takes a member away for good. */
  boolean destroys() {
    return compareTo(FIRST_OLD_LOST) >= 0;
  }

  void strike(MoveStory story) {
    World world = story.world;
    OldCluster old = story.old;
    List<Integer> places = old.pods.stream().map(pod -> old.machine(pod).place).toList();
    switch (this) {
      case OPERATOR_DIES_BEFORE_A_WRITE, OPERATOR_DIES_AFTER_A_WRITE ->
          story.atNextWrite = Optional.of(this::die);
      case OPERATOR_STANDS_STILL ->
          story.atNextWrite =
              Optional.of(
                  call -> {
                    IntStream.range(0, 8).forEach(other -> story.turn());
                    return call.proceed();
                  });
      case OPERATOR_LOSES_THE_OLD ->
          places.forEach(place -> world.net.cut(world.operator(0).place, place));
      case KUBERNETES_UNREADABLE -> {
        old.readable = false;
        world.kube.unreadable.addAll(List.of(WorkloadPart.values()));
      }
      case SIDES_SEPARATED ->
          places.forEach(
              place ->
                  IntStream.range(0, world.setup.operator())
                      .forEach(node -> world.net.cut(node, place)));
      case LEADER_RESTARTS -> world.leaders().forEach(world.etcd::kill);
      case FIRST_OLD_DOWN -> old.down.add(old.pods.get(0));
      case ALL_OLD_DOWN -> old.down.addAll(old.pods);
      case NEW_NODE_OFF -> world.kubelets.powerOff(world.machine(0));
      case OWNER_TURNS_ROUND -> story.goesBack = !story.goesBack;
      case FIRST_OLD_LOST -> old.offForGood.add(old.pods.get(0));
      case ALL_OLD_LOST -> old.offForGood.addAll(old.pods);
      case FIRST_NEW_DISK_LOST -> world.member(0).loseVolume();
      case LAST_NEW_DISK_LOST ->
          world.member(Math.max(0, world.kube.window.end() - 1)).loseVolume();
      case SCALED_TOO_EARLY -> {
        old.replicas = Math.max(0, old.replicas - 1);
        old.offForGood.add(old.pods.get(old.replicas));
      }
      case HELM_UPGRADE -> old.removeUnknownMembers();
      case OLD_START_EMPTY -> {
        // Before the first learner is seen, a source at a later revision passes (docs/move-in.md).
        if (world.record().lastKnown().members().stream()
                .anyMatch(one -> World.ordinal(one.name()) >= 0)
            || !world.kube.claims.isEmpty()) {
          old.startAnew(1);
        }
      }
    }
    old.supervise();
  }

  private Object die(Interceptor.Call call) throws Throwable {
    if (this == OPERATOR_DIES_AFTER_A_WRITE) {
      call.proceed();
    }
    throw new PortFailure(call.name(), "the operator has died");
  }

  /** Ends all that does not last. */
  static void mend(MoveStory story) {
    story.world.net.healAll();
    story.world.kube.unreadable.clear();
    story.world.machine(0).powerOn();
    story.old.readable = true;
    story.old.down.clear();
    story.old.refuseUnknownPeers();
  }
}
