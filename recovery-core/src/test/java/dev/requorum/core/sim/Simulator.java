package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Plays the stories of many seeds on all processors: {@code make sim}. */
public final class Simulator {

  private static final int TURNS_TO_BEGIN = 60;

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
    Findings findings = new Findings();
    LongStream.range(from, from + count)
        .parallel()
        .mapToObj(StoryGenerator::of)
        .forEach(story -> findings.add(story, play(story, false)));
    return findings.finish();
  }

  private static Report tell(String name) {
    boolean isFile = name.endsWith(".story");
    Story story = isFile ? read(Path.of(name)) : StoryGenerator.of(Long.parseLong(name));
    Report report = play(story, true);
    report.told.forEach(System.out::println);
    if (report.failed() && !isFile) {
      System.out.println(Findings.write(story));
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

  /** Plays one story: a healthy cluster, all that happens to it, and what becomes of it then. */
  static Report play(Story story, boolean tells) {
    return play(story, tells, (world, events) -> {});
  }

  /** The watcher gets the world after each event, and how many there were. */
  static Report play(Story story, boolean tells, BiConsumer<World, Integer> watcher) {
    Report report = new Report(tells);
    report.count("stories");
    try {
      play(story, report, watcher);
    } catch (RuntimeException bug) {
      report.wrong("it throws %s", describe(bug));
    }
    report.wrongs.forEach(what -> report.tell("WRONG: %s", what));
    return report;
  }

  private static String describe(RuntimeException bug) {
    return Stream.of(bug.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("dev.requorum"))
        .limit(3)
        .map(Object::toString)
        .collect(Collectors.joining(", ", "at ", ": " + bug));
  }

  private static void play(Story story, Report report, BiConsumer<World, Integer> watcher) {
    World world = new World(story.setup(), story.seed(), report);
    world.keepsLooks = story.events().stream().anyMatch(one -> one.kind() == Kind.STALE_LOOKS);
    report.tell("%s", story.setup());
    new FirstDataStory(story.seed(), report).play();
    begin(world, world.operator(0));
    for (int i = 0; i < story.events().size() && !report.failed(); i++) {
      report.tell("%4d %s", i + 1, story.events().get(i));
      story.events().get(i).happenTo(world);
      watcher.accept(world, i + 1);
    }
    if (!report.failed()) {
      new LivenessChecks(world).play();
    }
    report.count("simulated seconds", world.kube.second);
    report.count("members that went on on another machine", world.kube.moves);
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
    return play(story, false).firstWrong();
  }

  /** The same for the lines of a story, which can come from another class loader. */
  static String firstWrong(List<String> lines) {
    return firstWrong(Story.read(lines));
  }
}
