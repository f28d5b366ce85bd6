package dev.requorum.operator.telemetry;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * How much CPU this process has used, and for how long it has waited for one. Linux counts the wait
 * for each thread, whether a CPU limit or other processes caused it. What a thread has waited
 * between the last reading and its end is not counted.
 */
final class CpuTimes {

  private static final double NANOS_PER_SECOND = 1e9;

  private final Path threads;
  private Map<Path, Long> lastWaits = Map.of();
  private long waitedNanos;

  /** Takes the directory of procfs that has one entry for each thread. */
  CpuTimes(Path threads) {
    this.threads = threads;
  }

  double usedSeconds() {
    return ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .map(used -> used.toNanos() / NANOS_PER_SECOND)
        .orElse(Double.NaN);
  }

  /** The sum over all threads. Not a number if the kernel does not tell. */
  synchronized double waitedSeconds() {
    Map<Path, Long> waits = new HashMap<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
      all.forEach(thread -> waitOf(thread).ifPresent(nanos -> waits.put(thread, nanos)));
    } catch (IOException e) {
      return Double.NaN;
    }
    waits.forEach(
        (thread, nanos) -> waitedNanos += Math.max(0, nanos - lastWaits.getOrDefault(thread, 0L)));
    lastWaits = waits;
    return waits.isEmpty() ? Double.NaN : waitedNanos / NANOS_PER_SECOND;
  }

  /** Empty if the thread has ended. */
  private static OptionalLong waitOf(Path thread) {
    try {
      String line = Files.readString(thread.resolve("schedstat"));
      return OptionalLong.of(Long.parseLong(Splitter.on(' ').splitToList(line).get(1)));
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }
}
