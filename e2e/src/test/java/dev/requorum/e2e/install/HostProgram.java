package dev.requorum.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.contentOf;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.fabric8.controlplane.Await;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A program beside the test, which runs until it is ended. */
public final class HostProgram implements Closeable {
  private static final int SHOWN_CHARACTERS = 4000;

  private final Process process;
  private final Path log;

  public HostProgram(ProcessBuilder shell, Path log) throws IOException {
    this.log = log;
    process = shell.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  public void typeLine(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  public String output() {
    return contentOf(log.toFile(), UTF_8);
  }

  /** Fails with the end of its output, and at once if it has ended. */
  public void await(String what, BooleanSupplier condition) {
    Await.until(
        what,
        TestCluster.LIMIT,
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("it ended before " + what + ": " + this);
          }
          return condition.getAsBoolean();
        },
        this::toString);
  }

  void kill() {
    signal(ProcessHandle::destroyForcibly);
  }

  /** Sends SIGTERM, so that Patroni stops its PostgreSQL, which is not its child. */
  @Override
  public void close() {
    signal(ProcessHandle::destroy);
  }

  /** Kills the processes that have not ended a minute after the signal. */
  private void signal(Consumer<ProcessHandle> signal) {
    var all = Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    all.forEach(signal);
    for (ProcessHandle one : all) {
      one.onExit().completeOnTimeout(one, 1, TimeUnit.MINUTES).join().destroyForcibly();
    }
  }

  @Override
  public String toString() {
    String all = output();
    return log + "\n" + all.substring(Math.max(0, all.length() - SHOWN_CHARACTERS));
  }
}
