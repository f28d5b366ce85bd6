package dev.requorum.e2e.surroundings;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The calls that a cluster's operators made during incidents, each operator's once, in a file that
 * outlives them, and the points at which one of them dies.
 *
 * @param directory of both files
 */
public record CallLog(Path directory) {

  /**
   * One side of a call.
   *
   * @param process which of the operators
   * @param what stands for what it asks for
   */
  public record Entry(long process, CrashPoint point, int what) {}

  /** From now on, an operator dies at each of these points when it is first reached. */
  public void arm(List<CrashPoint> points) {
    write("armed", points.stream().map(CrashPoint::toString).toList());
  }

  /** Whether an operator dies at this point, unless it was reached before. */
  boolean isArmed(CrashPoint point) {
    return lines("armed").contains(point.toString());
  }

  void add(Entry entry) {
    write("calls", List.of(Serialization.asJson(entry)));
  }

  /** All up to now. */
  public List<Entry> entries() {
    return lines("calls").stream().map(line -> Serialization.unmarshal(line, Entry.class)).toList();
  }

  private List<String> lines(String name) {
    Path file = directory.resolve(name);
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(String name, List<String> lines) {
    try {
      Files.write(
          directory.resolve(name), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
