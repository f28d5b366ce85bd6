package dev.requorum.operator.fleet;

import com.google.common.base.Stopwatch;
import dev.requorum.operator.OperatorMain;
import dev.requorum.resources.world.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The operator of a benchmark. Each wait shows its progress, and fails if the operator ends. */
final class OperatorProcess implements AutoCloseable {

  private static final long POLL_MILLIS = 50;
  private static final int PROGRESS_SECONDS = 10;
  private static final int LAST_LINES = 5;

  private final Process process;
  private final Path log;

  /** Starts it with these options of Java, and appends its output to the log. */
  OperatorProcess(List<String> options, Map<String, String> environment, Path log)
      throws IOException {
    ProcessBuilder java = new ProcessBuilder(Program.JAVA.toString());
    java.command().addAll(options);
    java.command().add(OperatorMain.class.getName());
    java.environment().putAll(environment);
    java.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
    this.process = java.start();
    this.log = log;
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /** Waits until {@code done}, and prints {@code progress} every ten seconds. */
  void await(Duration limit, Supplier<String> progress, BooleanSupplier done)
      throws InterruptedException {
    Stopwatch watch = Stopwatch.createStarted();
    long shown = 0;
    while (!done.getAsBoolean()) {
      if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        throw failure("the operator exited with code " + process.exitValue(), progress);
      }
      if (watch.elapsed().compareTo(limit) > 0) {
        throw failure("gave up after %d s".formatted(limit.toSeconds()), progress);
      }
      if (watch.elapsed().toSeconds() >= shown + PROGRESS_SECONDS) {
        shown = watch.elapsed().toSeconds();
        System.out.printf("%5d s: %s%n", shown, progress.get());
      }
    }
  }

  void letRun(Duration time, String why) throws InterruptedException {
    Stopwatch watch = Stopwatch.createStarted();
    await(time.plusMinutes(1), () -> why, () -> watch.elapsed().compareTo(time) >= 0);
  }

  Duration cpu() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  double residentMegabytes() throws IOException {
    String status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
    return Double.parseDouble(status.replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1")) / 1000;
  }

  private IllegalStateException failure(String what, Supplier<String> progress) {
    try {
      List<String> lines = Files.readAllLines(log);
      List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
      return new IllegalStateException(
          "%s (%s). The end of %s:%n%s"
              .formatted(what, progress.get(), log, String.join("\n", last)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
