package dev.requorum.core.sim;

import dev.requorum.core.sim.GuidedSearch.Played;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches for many planted bugs at once, on all processors. Each story is played with most of
 * those that were not found yet. A bug counts as found only if that story fails with it alone, and
 * goes well without it.
 */
final class MutantHunt {

  /** Begins the name under which a story is found that fails without any planted bug. */
  static final String NO_BUG = "no bug: ";

  /** One bug can hide another, so each story lacks some. */
  private static final int LEFT_OUT_ONCE_IN = 4;

  private final Map<String, Map.Entry<Duration, List<String>>> found = new ConcurrentHashMap<>();
  private final GuidedSearch search = new GuidedSearch();
  private final Map<String, Story> kept = KeptStories.byName();
  private final List<PlantedBug> catalogue = Catalogue.bugs();
  private final Instant start = Instant.now();

  private MutantHunt() {}

  /**
   * Returns when each bug was found, and the lines of its story. It uses only types of the JDK,
   * because it runs in the {@link MutantLoader}.
   */
  static Map<String, Map.Entry<Duration, List<String>>> run(
      List<String> bugs, Duration limit, boolean guided) {
    MutantHunt hunt = new MutantHunt();
    AtomicLong seeds = new AtomicLong();
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(
            thread -> {
              while (hunt.elapsed().compareTo(limit) < 0
                  && !hunt.found.keySet().containsAll(bugs)) {
                hunt.play(bugs, seeds.incrementAndGet(), guided);
              }
            });
    return hunt.found;
  }

  private void play(List<String> bugs, long seed, boolean guided) {
    SplittableRandom chance = new SplittableRandom(~seed);
    List<String> active =
        bugs.stream()
            .filter(bug -> !found.containsKey(bug) && chance.nextInt(LEFT_OUT_ONCE_IN) > 0)
            .toList();
    if (active.isEmpty()) {
      return;
    }
    MutantLoader.activate(active);
    for (Played played :
        guided ? search.round(seed, keptOfOtherBugs(bugs)) : List.of(playRandom(seed))) {
      if (played.report().failed()) {
        investigate(played.story(), active);
      }
    }
  }

  /** The story of a bug is held back until that bug is found. */
  private List<Story> keptOfOtherBugs(List<String> hunted) {
    Map<String, Story> others = new TreeMap<>(kept);
    catalogue.stream()
        .filter(bug -> hunted.contains(bug.name()) && !found.containsKey(bug.name()))
        .forEach(bug -> others.remove(bug.story()));
    return List.copyOf(others.values());
  }

  private static Played playRandom(long seed) {
    Story story = StoryGenerator.of(seed % 8 == 0 ? -seed : seed);
    return new Played(story, Simulator.play(story, false));
  }

  private void investigate(Story story, List<String> active) {
    List<String> suspects = active.stream().filter(bug -> !found.containsKey(bug)).toList();
    if (suspects.isEmpty() || !failsWith(suspects, story)) {
      return;
    }
    if (failsWith(List.of(), story)) {
      String kind = Story.kindOfFailure(Simulator.firstWrong(story));
      found.putIfAbsent(NO_BUG + kind, Map.entry(elapsed(), story.lines()));
    } else {
      blame(suspects, story);
    }
  }

  private void blame(List<String> suspects, Story story) {
    if (suspects.size() == 1) {
      found.putIfAbsent(suspects.get(0), Map.entry(elapsed(), story.lines()));
      return;
    }
    int middle = suspects.size() / 2;
    Stream.of(suspects.subList(0, middle), suspects.subList(middle, suspects.size()))
        .filter(half -> failsWith(half, story))
        .forEach(half -> blame(half, story));
  }

  private static boolean failsWith(List<String> bugs, Story story) {
    MutantLoader.activate(bugs);
    return Simulator.play(story, false).failed();
  }

  private Duration elapsed() {
    return Duration.between(start, Instant.now());
  }
}
