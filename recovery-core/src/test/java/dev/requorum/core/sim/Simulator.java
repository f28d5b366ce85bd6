package dev.requorum.core.sim;

import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;

/** Plays the stories of many seeds on all processors: {@code make sim}. */
public final class Simulator {

  private static final int FAILURES_AT_MOST = 20;

  private final Report total = new Report(false);
  private final NavigableMap<Long, String> failures = new ConcurrentSkipListMap<>();

  private Simulator() {}

  /** Takes a seed, to tell all that happens in its story, or a number of seeds and the first. */
  public static void main(String[] arguments) {
    long first = Long.parseLong(arguments[0]);
    Report report = arguments.length == 1 ? tell(first) : play(Long.parseLong(arguments[1]), first);
    System.exit(report.failed() ? 1 : 0);
  }

  /** Prints how much happened, and the first story that failed, as short as it can be made. */
  static Report play(long from, long count) {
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
      Report report = Simulation.play(Storyteller.tell(seed), false);
      total.addCounts(report);
      if (report.failed()) {
        failures.put(seed, report.firstWrong());
      }
    } catch (RuntimeException | Error bug) {
      throw new IllegalStateException("seed " + seed + " ended in an error", bug);
    }
  }

  private static Report tell(long seed) {
    Report report = Simulation.play(Storyteller.tell(seed), true);
    report.told.forEach(System.out::println);
    if (report.failed()) {
      shorten(seed, true);
    }
    report.printCounts();
    return report;
  }

  private static void shorten(long seed, boolean tells) {
    Story shortest = Storyteller.tell(seed).shortened(Simulation::firstWrong);
    System.out.printf("%nSeed %d, shortened to %d events.%n", seed, shortest.events().size());
    Report report = Simulation.play(shortest, tells);
    (tells ? report.told : report.wrongs).forEach(System.out::println);
    System.out.println("As a file for KeptStoriesTest:");
    StoryFile.write(shortest).forEach(System.out::println);
  }
}
