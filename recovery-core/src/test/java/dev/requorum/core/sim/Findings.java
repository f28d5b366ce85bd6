package dev.requorum.core.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a search has played, and the shortest story of each kind of failure. Safe for concurrent
 * use.
 */
final class Findings {
  private static final int STORIES_PER_LINE = 5000;

  private record Failure(Story story, String what, int times) {
    Failure and(Failure other) {
      Failure shorter = other.story.events().size() < story.events().size() ? other : this;
      return new Failure(shorter.story, shorter.what, times + other.times);
    }
  }

  private final Report total = new Report(false);
  private final Map<String, Failure> byKind = new TreeMap<>();

  synchronized void add(Story story, Report report) {
    total.addCounts(report);
    if (report.failed()) {
      total.count("stories that failed");
      byKind.merge(
          Story.kindOfFailure(report.firstWrong()),
          new Failure(story, report.firstWrong(), 1),
          Failure::and);
    }
    if (total.times("stories") % STORIES_PER_LINE == 0) {
      System.out.printf(
          "sim: %,d played, %,d failed%n",
          total.times("stories"), total.times("stories that failed"));
    }
  }

  /**
   * Prints how much happened, and writes each failure as a story that is as short as it can be
   * made.
   */
  synchronized Report finish() {
    total.printCounts();
    byKind.values().parallelStream()
        .map(
            one ->
                "sim: %d failed like this: %s%n%s".formatted(one.times, one.what, write(one.story)))
        .forEachOrdered(total.wrongs::add);
    total.wrongs.forEach(System.out::println);
    return total;
  }

  /** Returns the shortened story, and where it is. */
  static String write(Story failing) {
    Story shortest = failing.shortened(Simulator::firstWrong);
    String text =
        "# %s%n%s%n".formatted(Simulator.firstWrong(shortest), String.join("\n", shortest.lines()));
    try {
      Path file =
          Files.createDirectories(Path.of("target/stories"))
              .resolve("%08x.story".formatted(text.hashCode()));
      return "%ssim: make sim SEED=%s tells all that happens. Keep that file for KeptStoriesTest%n"
          .formatted(text, Files.writeString(file, text).toAbsolutePath());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
