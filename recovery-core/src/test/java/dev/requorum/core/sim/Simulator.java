package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Plays the stories of many seeds on all processors: {@code make sim}. */
public final class Simulator {

  private static final int FAILURES_AT_MOST = 20;
  private static final int TURNS_TO_BEGIN = 60;
  private static final int STORIES_PER_LINE = 2500;

  private final Report total = new Report(false);
  private final NavigableMap<String, String> failures = new ConcurrentSkipListMap<>();
  private final AtomicLong played = new AtomicLong();

  private Simulator() {}

  /**
   * Takes a seed or a file, to tell all that happens in its story, or a number of seeds and the
   * first.
   */
  public static void main(String[] arguments) {
    Report report =
        arguments.length == 1
            ? tell(arguments[0])
            : playAll(Long.parseLong(arguments[1]), Long.parseLong(arguments[0]));
    System.exit(report.failed() ? 1 : 0);
  }

  static Report playAll(long from, long count) {
    return playAll(
        LongStream.range(from, from + count).mapToObj(Long::toString).toList(),
        seed -> StoryGenerator.of(Long.parseLong(seed)));
  }

  /** Prints how much happened, and writes a story that failed, as short as it can be made. */
  static Report playAll(List<String> names, Function<String, Story> stories) {
    Simulator simulator = new Simulator();
    names.parallelStream().forEach(name -> simulator.playOne(name, stories));
    Report total = simulator.total;
    total.printCounts();
    simulator.failures.forEach((name, what) -> total.wrong("sim: story %s failed: %s", name, what));
    total.wrongs.forEach(System.out::println);
    if (total.failed()) {
      String name = simulator.failures.firstKey();
      shorten(name, stories.apply(name), false);
    }
    return total;
  }

  private void playOne(String name, Function<String, Story> stories) {
    if (failures.size() >= FAILURES_AT_MOST) {
      return;
    }
    try {
      Report report = play(stories.apply(name), false);
      total.addCounts(report);
      if (report.failed()) {
        failures.put(name, report.firstWrong());
      }
      long count = played.incrementAndGet();
      if (count % STORIES_PER_LINE == 0) {
        System.out.printf("sim: %,d played, failed so far: %s%n", count, failures.keySet());
      }
    } catch (RuntimeException | Error bug) {
      throw new IllegalStateException("story " + name + " ended in an error", bug);
    }
  }

  private static Report tell(String name) {
    boolean isFile = name.endsWith(".story");
    Story story = isFile ? read(Path.of(name)) : StoryGenerator.of(Long.parseLong(name));
    Report report = play(story, true);
    report.told.forEach(System.out::println);
    if (report.failed() && !isFile) {
      shorten(name, story, true);
    }
    report.printCounts();
    return report;
  }

  private static Story read(Path file) {
    try {
      return Story.read(Files.readAllLines(file));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void shorten(String name, Story story, boolean tells) {
    Story shortest = story.shortened(Simulator::firstWrong);
    System.out.printf("%nStory %s, shortened to %d events.%n", name, shortest.events().size());
    Report report = play(shortest, tells);
    (tells ? report.told : report.wrongs).forEach(System.out::println);
    List<String> lines =
        Stream.concat(Stream.of("# " + report.firstWrong()), shortest.lines().stream()).toList();
    lines.forEach(System.out::println);
    try {
      Path file =
          Files.createDirectories(Path.of("target/stories"))
              .resolve(name + ".story")
              .toAbsolutePath();
      Files.write(file, lines);
      System.out.printf(
          "sim: make sim SEED=%s tells all that happens. Keep that file for KeptStoriesTest%n",
          file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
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
