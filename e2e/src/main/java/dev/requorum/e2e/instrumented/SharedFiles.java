package dev.requorum.e2e.instrumented;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.google.common.collect.Iterables;
import dev.requorum.e2e.world.Unchecked;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** What a hunt and the operators of one cluster tell each other. It outlives the operators. */
public record SharedFiles(Path directory) {

  /**
   * One side of a call.
   *
   * @param process which of the operators
   * @param what stands for what it asks for
   */
  public record Call(long process, CrashPoint point, int what) {}

  /** From now on, an operator dies at each of these points when it is first reached. */
  public void arm(List<CrashPoint> points) {
    points.forEach(point -> append("armed", point.toString()));
  }

  boolean isArmed(CrashPoint point) {
    return lines("armed").contains(point.toString());
  }

  void add(Call call) {
    append("calls", Serialization.asJson(call));
  }

  /** The calls that operators have made during incidents, each operator's once. */
  public List<Call> calls() {
    return lines("calls").stream().map(line -> Serialization.unmarshal(line, Call.class)).toList();
  }

  /** From now on the clock by which the operator decides and records is ahead by this. */
  public void moveClock(int seconds) {
    append("clock", String.valueOf(seconds));
  }

  Instant now() {
    return Instant.now().plusSeconds(Integer.parseInt(Iterables.getLast(lines("clock"), "0")));
  }

  private List<String> lines(String name) {
    Path file = directory.resolve(name);
    return Files.exists(file) ? Unchecked.call(() -> Files.readAllLines(file)) : List.of();
  }

  private void append(String name, String line) {
    Unchecked.call(() -> Files.writeString(directory.resolve(name), line + "\n", CREATE, APPEND));
  }
}
