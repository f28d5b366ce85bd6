package dev.requorum.fabric8.controlplane;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A process that ends with this JVM, even if that is killed: a shell reads from a pipe that the JVM
 * holds open. When the pipe closes, the shell kills the process and deletes its directory.
 */
public final class Daemon implements AutoCloseable {
  private static final String SUPERVISE =
      """
      directory=$1; shift
      "$@" </dev/null &
      read -r _; kill -9 $!; wait $!; rm -rf "$directory"
      """;

  private final Path log;
  private final Process shell;

  public Daemon(Path binary, Path directory, List<String> arguments) {
    this(List.of(binary.toString()), arguments, directory, directory.resolve("log"));
  }

  Daemon(List<String> program, List<String> arguments, Path directory, Path log) {
    this.log = log;
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", SUPERVISE, "sh", directory.toString());
    builder.command().addAll(program);
    builder.command().addAll(arguments);
    builder.environment().put("GOGC", "400"); // Tests are short of CPU, not of memory.
    this.shell = start(builder.redirectErrorStream(true).redirectOutput(log.toFile()));
  }

  private static Process start(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void signal(String name) {
    long pid = shell.children().findFirst().orElseThrow().pid();
    Process kill = start(new ProcessBuilder("sh", "-c", "kill -%s %d".formatted(name, pid)));
    if (kill.onExit().join().exitValue() != 0) {
      throw new IllegalStateException("cannot send " + name + ": " + lastWords());
    }
  }

  /** The last lines of its log. */
  public String lastWords() {
    try {
      List<String> lines = Files.readAllLines(log);
      return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
    } catch (IOException e) {
      return "no log: " + e;
    }
  }

  @Override
  public void close() {
    try {
      shell.getOutputStream().close();
      shell.onExit().orTimeout(10, TimeUnit.SECONDS).join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
