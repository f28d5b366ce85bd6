package dev.requorum.core.sim;

import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The shortest known stories to each {@link State}, from which the guided search goes on. They are
 * grouped by the last decision and by what came before it, so that a rare decision is drawn as
 * often as a common one. Safe for concurrent use.
 */
final class Ways {

  private static final int CANDIDATES = 3;
  private static final int STATES_PER_GROUP = 100;

  /** A state, with all else that makes a difference to what a fault does to it. */
  record Place(List<?> group, State state, List<?> cluster) {

    static Place of(World world) {
      State state = State.of(world);
      RecoveryRecord record = world.record();
      List<?> group =
          List.of(
              state.decision(),
              record.ongoing().flatMap(Incident::noReturnAt).isPresent(),
              record.ongoing().isPresent()
                  && Incidents.withLostDirectory(record).findAny().isPresent());
      List<?> cluster =
          List.of(
              world.strategy,
              world.size,
              world.readsDisks,
              world.buckets.content.isEmpty(),
              world.kube.unreadable.isEmpty(),
              world.kube.claims.values().stream().anyMatch(claim -> claim.terminating),
              world.kube.loginsRevokedAt.isPresent(),
              world.etcd.alarms.isEmpty(),
              world.policy.equals(Setup.POLICY),
              world.claimedData().anyMatch(data -> data.members.size() > world.size),
              Math.min(record.attempts(), 3));
      return new Place(group, state, cluster);
    }
  }

  private static final class Way {
    final Place place;
    Story story;
    long turns = Long.MAX_VALUE;
    int drawn;

    Way(Place place) {
      this.place = place;
    }
  }

  private final Map<Place, Way> ways = new HashMap<>();
  private final Map<List<?>, List<Way>> byGroup = new HashMap<>();
  private final List<List<Way>> groups = new ArrayList<>();

  synchronized int groups() {
    return groups.size();
  }

  /** Whether no story with at most so many turns is known to lead there. */
  synchronized boolean lacks(Place place, long turns) {
    return !ways.containsKey(place) || turns < ways.get(place).turns;
  }

  synchronized void add(Place place, Story story, long turns) {
    if (lacks(place, turns)) {
      Way way = Optional.ofNullable(ways.get(place)).orElseGet(() -> join(place));
      way.story = story;
      way.turns = turns;
    }
  }

  /** A full group gives up a long way that was drawn often. */
  private Way join(Place place) {
    List<Way> group = byGroup.computeIfAbsent(place.group(), any -> new ArrayList<>());
    if (group.isEmpty()) {
      groups.add(group);
    } else if (group.size() == STATES_PER_GROUP) {
      Way spent = group.stream().max(Comparator.comparingLong(Ways::cost)).orElseThrow();
      group.remove(spent);
      ways.remove(spent.place);
    }
    Way way = new Way(place);
    group.add(way);
    ways.put(place, way);
    return way;
  }

  private static long cost(Way way) {
    return way.turns * (1 + way.drawn);
  }

  /** Empty until a story was added. */
  synchronized Optional<Story> draw(SplittableRandom chance) {
    if (groups.isEmpty()) {
      return Optional.empty();
    }
    List<Way> group = groups.get(chance.nextInt(groups.size()));
    Way way =
        Stream.generate(() -> group.get(chance.nextInt(group.size())))
            .limit(CANDIDATES)
            .min(Comparator.comparingLong(Ways::cost))
            .orElseThrow();
    way.drawn++;
    return Optional.of(way.story);
  }
}
