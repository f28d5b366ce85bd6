package dev.requorum.core.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * What a search has played, and the first stories of each kind of failure. Safe for concurrent use.
 */
final class Findings {
  private static final int STORIES_PER_LINE = 10_000;
  private static final int STORIES_PER_KIND = 4;

  private final Report total = new Report(false);
  private final Map<String, Integer> kinds = new HashMap<>();

  void add(Story story, Report report) {
    count(report);
    if (report.failed() && isAmongFirst(report)) {
      keep(write(story));
    }
  }

  private synchronized boolean isAmongFirst(Report failed) {
    total.count("stories that failed");
    return kinds.merge(Story.kindOfFailure(failed.firstWrong()), 1, Integer::sum)
        <= STORIES_PER_KIND;
  }

  private synchronized void keep(String failure) {
    total.wrongs.add(failure);
    System.out.println(failure);
  }

  private synchronized void count(Report report) {
    total.addCounts(report);
    if (total.times("stories") % STORIES_PER_LINE == 0) {
      System.out.printf(
          "sim: %,d played, %,d failed%n",
          total.times("stories"), total.times("stories that failed"));
    }
  }

  /** Prints how much happened, and the failures once more. */
  synchronized Report finish() {
    total.printCounts();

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
