package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.Origin;
import dev.requorum.ports.record.Incident;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the searches take for the same state. It leaves out times, revisions and names, and how many
 * members are alike.
 *
 * @param decision phase, step, source, reason and act of the last turn
 */
record State(List<?> decision, Set<Set<Trait>> members, List<Boolean> surroundings) {
  enum Trait {
    SURVIVOR,
    NO_DATA,
    LEARNER,
    FORMER_DATA,
    WRONG_DATA,
    CRASHES,
    DAMAGED_DATABASE,
    DAMAGED_WAL,
    RUNS,
    OLDER_ETCD,
    OLDER_STORAGE,
    DOWNGRADING,
    HANGS,
    NODE_AWAY
  }

  static State of(World world) {
    Decision last = world.lastDecision;
    Optional<Incident> incident = world.record().ongoing();
    return new State(
        List.of(
            incident.map(Incident::phase),
            incident.flatMap(Incident::step),
            incident.flatMap(Incident::plan).map(Origin::of),
            last.reason(),
            last.action().getClass()),
        IntStream.range(0, world.size)
            .mapToObj(ordinal -> traits(world, world.member(ordinal)))
            .collect(Collectors.toUnmodifiableSet()),
        List.of(
            world.kube.refusesPods,
            world.quota.refusedParts > 0,
            world.keepsLog,
            world.asksForLog,
            world.kube.downgrade.isPresent(),
            world.kube.template.minor() == ClusterVersions.OLDER,
            world.kube.window.replicas() > 1));
  }

  private static Set<Trait> traits(World world, Replica member) {
    Set<Trait> all = EnumSet.allOf(Trait.class);
    Optional<DataDir> data = member.data();
    Optional<Etcd> process = member.process();
    all.removeIf(
        trait ->
            !switch (trait) {
              case SURVIVOR -> world.isSurvivor(member.name());
              case NO_DATA -> data.isEmpty();
              case LEARNER -> data.filter(one -> !one.isVoter()).isPresent();
              case FORMER_DATA ->
                  data.filter(one -> !world.isCurrent(one) || one.isRemoved()).isPresent();
              case WRONG_DATA -> data.filter(one -> one.corrupt || one.foreign).isPresent();
              case CRASHES -> data.filter(one -> one.crashes).isPresent();
              case DAMAGED_DATABASE -> data.filter(one -> one.databaseDamaged).isPresent();
              case DAMAGED_WAL -> data.filter(one -> one.walDamaged).isPresent();
              case RUNS -> process.isPresent();
              case OLDER_ETCD ->
                  process.filter(one -> one.minor() == ClusterVersions.OLDER).isPresent();
              case OLDER_STORAGE ->
                  data.filter(one -> one.storage == ClusterVersions.OLDER).isPresent();
              case DOWNGRADING -> data.filter(one -> one.agreed.downgrading()).isPresent();
              case HANGS -> process.filter(one -> one.hangs).isPresent();
              case NODE_AWAY ->
                  member
                      .volume()
                      .flatMap(one -> one.node)
                      .filter(node -> isAway(world, node))
                      .isPresent();
            });
    return all;
  }

  private static boolean isAway(World world, String node) {
    return world
        .kube
        .machine(node)
        .filter(one -> one.on && world.net.talk(one.place, Network.API))
        .isEmpty();
  }
}
