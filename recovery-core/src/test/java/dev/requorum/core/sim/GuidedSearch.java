package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays random stories, and goes on from those that reached a rare {@link State}: {@code make
 * sim-guided}. Each story lacks a random part of the kinds of fault, because one fault can hide
 * another. Safe for concurrent use.
 */
public final class GuidedSearch {
  private static final int NEW_STORY_ONCE_IN = 4;
  private static final int CANDIDATES = 3;
  private static final int LONGEST_BEGINNING = 300;

  /** They are no faults. */
  private static final Set<Kind> ALWAYS = EnumSet.of(Kind.TURN, Kind.UNTIL, Kind.READ_DISKS);

  /** They are simulated only for a cluster to which nothing else has happened. */
  private static final Set<Kind> ONLY_AT_FIRST =
      EnumSet.of(Kind.SNAPSHOT, Kind.ROLL_BACK, Kind.RECREATE, Kind.NEGLECT_LOG);

  /** The shortest story to a state, and how many stories came there. */
  private record Way(Story story, int visits) {}

  private final Map<State, Way> ways = new HashMap<>();

  /** By their decisions, so that a rare decision is drawn as often as one with many states. */
  private final Map<List<?>, List<State>> states = new LinkedHashMap<>();

  /** Takes the seconds to search, and the first seed. */
  public static void main(String[] arguments) {
    Instant end = Instant.now().plusSeconds(Long.parseLong(arguments[0]));
    AtomicLong seeds = new AtomicLong(Long.parseLong(arguments[1]));
    GuidedSearch search = new GuidedSearch();
    Findings findings = new Findings();
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(
            thread -> {
              while (Instant.now().isBefore(end)) {
                Story story = search.next(seeds.getAndIncrement());
                findings.add(story, search.play(story));
              }
            });
    System.out.printf("sim: reached %,d states%n", search.reached());
    System.exit(findings.finish().failed() ? 1 : 0);
  }

  synchronized int reached() {
    return ways.size();
  }

  Story next(long seed) {
    SplittableRandom chance = new SplittableRandom(seed);
    Set<Kind> kinds = EnumSet.allOf(Kind.class);
    int percentLeftOut = chance.nextInt(60);
    kinds.removeIf(kind -> !ALWAYS.contains(kind) && chance.nextInt(100) < percentLeftOut);
    if (reached() == 0 || chance.nextInt(NEW_STORY_ONCE_IN) == 0) {
      return StoryGenerator.of(chance.nextInt(8) == 0 ? -seed : seed).withOnly(kinds);
    }
    kinds.removeAll(ONLY_AT_FIRST);
    Story story = wayToRareState(chance);
    List<Event> other =
        StoryGenerator.of(chance.nextLong(), story.setup()).withOnly(kinds).events();
    for (int pieces = 1 + chance.nextInt(3); pieces > 0; pieces--) {
      story = story.then(piece(other, chance));
    }
    return story.thenTurns(chance.nextBoolean() ? 0 : chance.nextInt(40));
  }

  /** It begins with a rare kind of event as often as with a common one. */
  private static List<Event> piece(List<Event> events, SplittableRandom chance) {
    Kind kind = any(events.stream().map(Event::kind).distinct().toList(), chance);
    int from =
        any(
            IntStream.range(0, events.size())
                .filter(at -> events.get(at).kind() == kind)
                .boxed()
                .toList(),
            chance);
    return events.subList(from, Math.min(events.size(), from + (1 << chance.nextInt(7))));
  }

  private synchronized Story wayToRareState(SplittableRandom chance) {
    List<State> alike = any(List.copyOf(states.values()), chance);
    return Stream.generate(() -> ways.get(any(alike, chance)))
        .limit(CANDIDATES)
        .min(Comparator.comparingInt(Way::visits))
        .orElseThrow()
        .story();
  }

  private static <T> T any(List<T> choices, SplittableRandom chance) {
    return choices.get(chance.nextInt(choices.size()));
  }

  /**
   * Nothing goes on from a story that failed, or the same defect would be found again and again.
   */
  Report play(Story story) {
    Map<State, Integer> reached = new LinkedHashMap<>();
    Report report =
        Simulator.play(
            story,
            false,
            (world, events) -> {
              if (events <= LONGEST_BEGINNING) {
                reached.putIfAbsent(State.of(world), events);
              }
            });
    if (!report.failed()) {
      reached.forEach((state, events) -> note(state, story.first(events)));
    }
    return report;
  }

  private synchronized void note(State state, Story story) {
    if (!ways.containsKey(state)) {
      states.computeIfAbsent(state.decision(), any -> new ArrayList<>()).add(state);
    }
    Way known = ways.getOrDefault(state, new Way(story, 0));
    boolean shorter = story.events().size() < known.story.events().size();
    ways.put(state, new Way(shorter ? story : known.story, known.visits + 1));
  }
}
