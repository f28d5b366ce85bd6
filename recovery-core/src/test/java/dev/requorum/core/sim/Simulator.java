package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** Plays the stories of many seeds on all processors: {@code make sim}. */
public final class Simulator {

  private static final int FAILURES_AT_MOST = 20;
  private static final int TURNS_TO_BEGIN = 60;
  private static final int STORIES_PER_LINE = 2500;

  private final Report total = new Report(false);
  private final NavigableMap<Long, String> failures = new ConcurrentSkipListMap<>();
  private final AtomicLong played = new AtomicLong();

  private Simulator() {}

  /** Takes a seed, to tell all that happens in its story, or a number of seeds and the first. */
  public static void main(String[] arguments) {
    long first = Long.parseLong(arguments[0]);
    Report report =
        arguments.length == 1 ? tell(first) : playAll(Long.parseLong(arguments[1]), first);
    System.exit(report.failed() ? 1 : 0);
  }

  /** Prints how much happened, and the first story that failed, as short as it can be made. */
  static Report playAll(long from, long count) {
    Simulator simulator = new Simulator();
    LongStream.range(from, from + count).parallel().forEach(simulator::playOne);
    Report total = simulator.total;
    total.printCounts();
    simulator.failures.forEach((seed, what) -> total.wrong("sim: seed %d failed: %s", seed, what));
    total.wrongs.forEach(System.out::println);
    if (total.failed()) {
      long seed = simulator.failures.firstKey();
      shorten(seed, false);
      System.out.printf("sim: make sim SEED=%d tells all that happens in it%n", seed);
    }
    return total;
  }

  private void playOne(long seed) {
    if (failures.size() >= FAILURES_AT_MOST) {
      return;
    }
    try {
      Report report = play(StoryGenerator.of(seed), false);
      total.addCounts(report);
      if (report.failed()) {
        failures.put(seed, report.firstWrong());
      }
      long count = played.incrementAndGet();
      if (count % STORIES_PER_LINE == 0) {
        System.out.printf("sim: %,d played, failed so far: %s%n", count, failures.keySet());
      }
    } catch (RuntimeException | Error bug) {
      throw new IllegalStateException("seed " + seed + " ended in an error", bug);
    }
  }

  private static Report tell(long seed) {
    Report report = play(StoryGenerator.of(seed), true);
    report.told.forEach(System.out::println);
    if (report.failed()) {
      shorten(seed, true);
    }
    report.printCounts();
    return report;
  }

  private static void shorten(long seed, boolean tells) {
    Story shortest = StoryGenerator.of(seed).shortened(Simulator::firstWrong);
    System.out.printf("%nSeed %d, shortened to %d events.%n", seed, shortest.events().size());
    Report report = play(shortest, tells);
    (tells ? report.told : report.wrongs).forEach(System.out::println);
    System.out.println("As a file for KeptStoriesTest:");
    shortest.lines().forEach(System.out::println);
  }

  /** Plays one story: a healthy cluster, all that happens to it, and what becomes of it then. */
  static Report play(Story story, boolean tells) {
    Report report = new Report(tells);
    World world = new World(story.setup(), story.seed(), report);
    world.keepsLooks = story.events().stream().anyMatch(one -> one.kind() == Kind.STALE_LOOKS);
    report.tell("%s", story.setup());
    new FirstDataStory(story.seed(), report).play();
    begin(world, world.operator(0));
    for (int i = 0; i < story.events().size() && !report.failed(); i++) {
      report.tell("%4d %s", i + 1, story.events().get(i));
      story.events().get(i).happenTo(world);
    }
    if (!report.failed()) {
      new LivenessChecks(world).play();
    }
    report.count("stories");
    report.count("simulated seconds", world.kube.second);
    report.count("members that went on on another machine", world.kube.moves);
    report.wrongs.forEach(what -> report.tell("WRONG: %s", what));
    return report;
  }

  static void begin(World world, OperatorProcess operator) {
    for (int turn = 0; turn < TURNS_TO_BEGIN && !isSteady(world); turn++) {
      operator.step();
    }
    operator.turn();
    world.forbid(!isSteady(world), "a new cluster was not steady after %d turns", TURNS_TO_BEGIN);
  }

  private static boolean isSteady(World world) {
    return world.isWhole() && world.record().lastKnown().bootstrapped();
  }

  /** Returns what goes wrong first, or an empty text. */
  static String firstWrong(Story story) {
    try {
      return play(story, false).firstWrong();
    } catch (RuntimeException bug) {
      return "it throws " + bug;
    }
  }

  /** The same for the lines of a story, which can come from another class loader. */
  static String firstWrong(List<String> lines) {
    return firstWrong(Story.read(lines));
  }
}
