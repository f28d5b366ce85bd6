package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.kubernetes.WorkloadPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * One thing that the guided search does to a world. It looks at that world, so that it hits the
 * members that matter now, and repairs only what is broken.
 */
record Disturbance(World world, StoryBuilder story) {

  private static final Kind[] OF_MEMBERS = {
    Kind.KILL,
    Kind.BREAK,
    Kind.BREAK,
    Kind.HANG,
    Kind.DOOM_VOLUME,
    Kind.DELETE_POD,
    Kind.FORCE_DELETE_POD,
    Kind.DAMAGE_DATABASE,
    Kind.DAMAGE_DATABASE,
    Kind.DAMAGE_WAL,
    Kind.EMPTY_VOLUME,
    Kind.FOREIGN,
    Kind.CORRUPT
  };
  private static final Kind[] OF_MACHINES = {
    Kind.POWER_OFF,
    Kind.POWER_OFF,
    Kind.DELETE_NODE,
    Kind.OUT_OF_SERVICE,
    Kind.WIPE,
    Kind.BURN,
    Kind.BURN,
    Kind.DRAIN,
    Kind.STUCK,
    Kind.SLOW
  };

  static List<Event> of(World world, SplittableRandom chance) {
    StoryBuilder story = new StoryBuilder(chance, world.setup, new ArrayList<>());
    new Disturbance(world, story).choose();
    return story.events();
  }

  private void choose() {
    switch (story.below(16)) {
      case 0, 1, 2 -> loseVolumes();
      case 3, 4, 5 -> story.each(story.oneOf(OF_MEMBERS), victims());
      case 6 -> story.each(story.oneOf(OF_MACHINES), machines(victims()));
      case 7 -> cut();
      case 8, 9 -> troubleOperator();
      case 10, 11 -> troubleKubernetes();
      case 12 -> decide();
      case 13 -> troubleBackups();
      default -> repair();
    }
  }

  private void loseVolumes() {
    List<Integer> victims = victims();
    if (story.onceIn(6)) {
      story.each(Kind.KEEP_VOLUME, victims);
    }
    story.each(Kind.LOSE_VOLUME, victims);
  }

  /** One member, a majority, or all. */
  private List<Integer> victims() {
    List<Integer> all = new ArrayList<>(members(any -> true));
    int count = new int[] {1, 1, 1, 1, (all.size() + 1) / 2, all.size()}[story.below(6)];
    if (count == 1) {
      return List.of(member());
    }
    while (all.size() > count) {
      all.remove(story.below(all.size()));
    }
    return all;
  }

  /** Often the survivor or a learner, if there is one. */
  private int member() {
    List<Integer> special = members(one -> world.isSurvivor(one.name()) || isLearner(one));
    return any(special.isEmpty() || story.onceIn(2) ? members(any -> true) : special);
  }

  private boolean isLearner(Replica member) {
    return world.record().lastKnown().members().stream()
        .anyMatch(one -> one.learner() && one.name().equals(member.name()));
  }

  private List<Integer> members(Predicate<Replica> which) {
    return IntStream.range(0, Math.max(world.size, world.kube.window.end()))
        .filter(ordinal -> which.test(world.member(ordinal)))
        .boxed()
        .toList();
  }

  private List<Integer> machines(List<Integer> members) {
    return members.stream()
        .map(
            ordinal ->
                world
                    .member(ordinal)
                    .claim()
                    .flatMap(claim -> claim.lastNode)
                    .flatMap(world.kube::machine)
                    .map(machine -> machine.place)
                    .orElse(story.machine(ordinal)))
        .distinct()
        .toList();
  }

  private void cut() {
    List<Integer> victims = victims();
    List<Integer> machines = machines(victims);
    switch (story.below(5)) {
      case 0, 1 -> story.event(Kind.PARTITION, Network.set(machines));
      case 2 -> story.event(Kind.SPLIT, Network.set(machines));
      case 3 -> machines.forEach(machine -> story.event(Kind.CUT, machine, Network.API));
      default -> story.event(Kind.CUT, machines.get(0), machines(List.of(member())).get(0));
    }
    if (story.onceIn(2)) { // Somebody wants them to run elsewhere.
      story.each(Kind.MEND, victims);
      story.each(Kind.DRAIN, story.onceIn(2) ? machines : List.of());
      story.event(Kind.WAIT, story.onceIn(2) ? 0 : story.below(12));
      story.each(story.oneOf(Kind.FORCE_DELETE_POD, Kind.LOSE_VOLUME), victims);
    }
  }

  private void troubleOperator() {
    switch (story.below(8)) {
      case 0 -> story.event(Kind.CLOCK, 0, story.below(121) - 60);
      case 1 -> story.event(Kind.WAIT, 1 + story.below(15));
      case 2 -> story.event(Kind.STALE_LOOKS, 0, 1 + story.below(World.STALEST), 2);
      case 3, 4 -> story.interrupt();
      default -> standStill();
    }
  }

  private void standStill() {
    Interruption.Point point =
        story.onceIn(2)
            ? Interruption.Point.ACT
            : Event.pick(Interruption.Point.values(), story.below(5));
    story.events().add(Interruption.otherTurns(0, point, story.onceIn(4), 1 + story.below(30)));
  }

  private void troubleKubernetes() {
    switch (story.below(10)) {
      case 0, 1, 2 -> story.event(Kind.HIDE, story.below(WorkloadPart.values().length));
      case 3, 4 -> story.event(Kind.REFUSE_PODS);
      case 5, 6, 7 -> story.event(Kind.SCALE, story.onceIn(4) ? story.member() : world.size);
      case 8 -> story.event(Kind.LIMIT_RESTORES, 1 + story.below(RestoreQuota.ALL));
      default ->
          story.event(
              story.oneOf(Kind.KILL_RESTORES, Kind.DELETE_RESTORE, Kind.FAIL_DRAINS, Kind.EXPIRE),
              1);
    }
  }

  /** What a human can ask for. */
  private void decide() {
    switch (story.below(9)) {
      case 0, 1, 2 -> story.event(Kind.CHOOSE, story.below(world.size));
      case 3 -> story.event(Kind.RESIZE, 1 + story.below(5));
      case 4 -> story.event(Kind.GRACE, 1 + story.below(5));
      case 5 -> story.event(Kind.MODE, story.below(3));
      case 6 -> story.event(Kind.ADD_VOTER, story.below(3));
      case 7 -> {
        story.event(Kind.ASK_RESTORE, story.below(2), story.below(4));
        story.event(Kind.APPROVE_RESTORE);
      }
      default ->
          story.event(story.oneOf(Kind.ACKNOWLEDGE, Kind.DELETE_REQUESTS, Kind.REVOKE_LOGINS));
    }
  }

  private void troubleBackups() {
    switch (story.below(world.keepsLog ? 9 : 3)) {
      case 0, 1 -> story.event(Kind.BACK_UP);
      case 2, 3 -> story.event(Kind.DAMAGE_BACKUP, story.below(2));
      case 4, 5 -> story.event(Kind.LOSE_SEGMENT, story.below(4));
      case 6 -> story.event(Kind.FAIL_REPLAYS);
      case 7 -> story.event(world.asksForLog ? Kind.TURN_OFF_LOG : Kind.KEEP_LOG);
      default -> new LogScenarios(story).trouble();
    }
  }

  private void repair() {
    List<Runnable> repairs = new ArrayList<>();
    repairOf(Kind.MEND, one -> one.data().filter(data -> data.crashes).isPresent())
        .ifPresent(repairs::add);
    repairOf(Kind.WAKE, one -> one.process().filter(etcd -> etcd.hangs).isPresent())
        .ifPresent(repairs::add);
    repairOf(Kind.BRING_BACK, one -> one.formerVolume().isPresent()).ifPresent(repairs::add);
    repairOf(Kind.BRING_BACK_LATE, one -> one.volumeFromBeforeRebuild().isPresent())
        .ifPresent(repairs::add);
    repairs.add(this::repairInfrastructure);
    if (world.lastDecision.blocked()) {
      repairs.add(() -> story.event(story.oneOf(Kind.APPROVE, Kind.APPROVE_ASKED)));
    }
    any(repairs).run();
  }

  private Optional<Runnable> repairOf(Kind kind, Predicate<Replica> needed) {
    List<Integer> broken = members(needed);
    return broken.isEmpty()
        ? Optional.empty()
        : Optional.of(() -> story.each(kind, story.onceIn(3) ? broken : List.of(any(broken))));
  }

  private void repairInfrastructure() {
    story.each(
        Kind.POWER_ON,
        IntStream.range(0, world.setup.nodes())
            .filter(place -> !world.machine(place).on && !story.onceIn(3))
            .boxed()
            .toList());
    for (Kind kind : List.of(Kind.HEAL_ALL, Kind.SHOW, Kind.ACCEPT_PODS, Kind.RENEW)) {
      if (!story.onceIn(3)) {
        story.event(kind);
      }
    }
  }

  private <T> T any(List<T> choices) {
    return StoryBuilder.any(choices, story.chance());
  }
}
