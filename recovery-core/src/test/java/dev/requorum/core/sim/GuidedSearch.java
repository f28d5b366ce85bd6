package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.core.sim.Ways.Place;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Goes on from the states that stories have reached, each time with a few other faults: {@code make
 * sim-guided}. Each round lacks a random part of the kinds of fault, because one fault can hide
 * another. Safe for concurrent use.
 */
public final class GuidedSearch {

  private static final int RANDOM_STORY_ONCE_IN = 6;

  private static final int KEPT_STORY_ONCE_IN = 5;
  private static final int STORIES_PER_WAY = 12;
  private static final int MOST_TURNS_OF_A_WAY = 250;

  /** The end takes more turns than all that comes before it. */
  private static final int ENDED_ONCE_IN = 4;

  private static final Pace FEW =
      new Pace(1, 3, List.of(0, 0, 0, 1, 1, 2, 4, 10), List.of(3, 6, 16, 36));

  /** Some defects need many faults between two looks of the operator. */
  private static final Pace BURST =
      new Pace(4, 8, List.of(0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 2, 5), List.of(16, 36, 50));

  private static final int BURST_ONCE_IN = 3;

  /** They are no faults. */
  private static final Set<Kind> ALWAYS = EnumSet.of(Kind.TURN, Kind.UNTIL, Kind.READ_DISKS);

  /** They are simulated only for a cluster to which nothing else has happened. */
  static final Set<Kind> ONLY_AT_FIRST =
      EnumSet.of(Kind.SNAPSHOT, Kind.ROLL_BACK, Kind.RECREATE, Kind.NEGLECT_LOG);

  record Played(Story story, Report report) {}

  /** How many faults are added, and the turns of the operator that are drawn from. */
  private record Pace(int fewest, int most, List<Integer> turnsBetween, List<Integer> turnsAfter) {}

  private record Arrival(Story story, long turns) {}

  private final Ways ways = new Ways();

  /** Takes the seconds to search, and the first seed. */
  public static void main(String[] arguments) {
    Instant end = Instant.now().plusSeconds(Long.parseLong(arguments[0]));
    AtomicLong seeds = new AtomicLong(Long.parseLong(arguments[1]));
    GuidedSearch search = new GuidedSearch();
    List<Story> kept = List.copyOf(KeptStories.byName().values());
    Findings findings = new Findings();
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(
            thread -> {
              while (Instant.now().isBefore(end)) {
                search
                    .round(seeds.getAndIncrement(), kept)
                    .forEach(one -> findings.add(one.story(), one.report()));
              }
            });
    System.out.printf("sim: reached %,d kinds of decision%n", search.reached());
    System.exit(findings.finish().failed() ? 1 : 0);
  }

  int reached() {
    return ways.groups();
  }

  /**
   * Plays one random story, or several that begin alike.
   *
   * @param kept stories that once failed: a defect often has neighbors
   */
  List<Played> round(long seed, List<Story> kept) {
    SplittableRandom chance = new SplittableRandom(seed);
    Set<Kind> kinds = EnumSet.allOf(Kind.class);
    int percentLeftOut = chance.nextInt(40);
    kinds.removeIf(kind -> !ALWAYS.contains(kind) && chance.nextInt(100) < percentLeftOut);
    if (chance.nextInt(RANDOM_STORY_ONCE_IN) == 0) {
      Story story = StoryGenerator.of(chance.nextInt(8) == 0 ? -seed : seed).withOnly(kinds);
      Playthrough played = new Playthrough(story, false, new Report(false));
      return List.of(play(played, watcher -> played.happen(story.events(), watcher), true));
    }
    kinds.removeAll(ONLY_AT_FIRST);
    if (chance.nextInt(4) > 0) {
      kinds.remove(Kind.STALE_LOOKS);
    }
    Story way = beginning(StoryGenerator.calm(seed), kept, chance);
    Playthrough start = Playthrough.of(way, kinds.contains(Kind.STALE_LOOKS), new Report(false));
    List<Played> all = new ArrayList<>();
    while (all.size() < (start.world.report.failed() ? 1 : STORIES_PER_WAY)) {
      Playthrough played = DeepCopy.of(start);
      boolean ends = chance.nextInt(ENDED_ONCE_IN) == 0;
      all.add(play(played, watcher -> disturb(played, kinds, chance, watcher), ends));
    }
    return all;
  }

  /** Without the same way in other clusters, most ways would descend from the first few stories. */
  private Story beginning(Story calm, List<Story> kept, SplittableRandom chance) {
    Story way =
        !kept.isEmpty() && chance.nextInt(KEPT_STORY_ONCE_IN) == 0
            ? withoutEnd(StoryBuilder.any(kept, chance), chance)
            : ways.draw(chance).orElse(calm);
    return switch (chance.nextInt(12)) {
      case 0 -> calm;
      case 1, 2, 3 -> new Story(calm.seed(), calm.setup(), way.events());
      default -> way;
    };
  }

  private static Story withoutEnd(Story story, SplittableRandom chance) {
    int length = Math.max(0, story.events().size() - chance.nextInt(1 << chance.nextInt(7)));
    return new Story(story.seed(), story.setup(), story.events().subList(0, length));
  }

  private static void disturb(
      Playthrough played, Set<Kind> kinds, SplittableRandom chance, Consumer<Playthrough> watcher) {
    Pace pace = chance.nextInt(BURST_ONCE_IN) == 0 ? BURST : FEW;
    for (int left = chance.nextInt(pace.fewest(), pace.most() + 1); left > 0; left--) {
      List<Event> events =
          chance.nextInt(12) == 0
              ? piece(StoryGenerator.of(chance.nextLong(), played.world.setup).events(), chance)
              : Disturbance.of(played.world, chance);
      played.happen(events.stream().filter(one -> kinds.contains(one.kind())).toList(), watcher);
      List<Integer> turns = left > 1 ? pace.turnsBetween() : pace.turnsAfter();
      played.happen(Event.turns(StoryBuilder.any(turns, chance)), watcher);
    }
  }

  /**
   * A part of a random story. It begins with a rare kind of event as often as with a common one.
   */
  private static List<Event> piece(List<Event> events, SplittableRandom chance) {
    Kind kind = StoryBuilder.any(events.stream().map(Event::kind).distinct().toList(), chance);
    int from =
        StoryBuilder.any(
            IntStream.range(0, events.size())
                .filter(at -> events.get(at).kind() == kind)
                .boxed()
                .toList(),
            chance);
    return events.subList(from, Math.min(events.size(), from + (1 << chance.nextInt(6))));
  }

  /**
   * Nothing goes on from a story that failed, or the same defect would be found again and again.
   */
  private Played play(Playthrough played, Consumer<Consumer<Playthrough>> events, boolean ends) {
    Map<Place, Arrival> reached = new HashMap<>();
    events.accept(
        now -> {
          long turns = now.world.report.times("turns of operators");
          if (turns <= MOST_TURNS_OF_A_WAY) {
            Place place = Place.of(now.world);
            if (!reached.containsKey(place) && ways.lacks(place, turns)) {
              reached.put(place, new Arrival(now.story(), turns));
            }
          }
        });
    Report report = ends ? played.end() : played.world.report;
    if (!report.failed()) {
      reached.forEach((place, arrival) -> ways.add(place, arrival.story(), arrival.turns()));
    }
    return new Played(played.story(), report);
  }
}
