package dev.requorum.core.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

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
    return Playthrough.of(story, false, new Report(tells)).end();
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

  /** The simple names of all invariants that the story in these lines breaks before it forks. */
  static List<String> broken(List<String> lines) {
    Report report = Playthrough.of(Story.read(lines), false, Report.untilFork()).end();
    return report.broken.keySet().stream().map(Class::getSimpleName).toList();
  }
}
