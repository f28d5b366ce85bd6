package dev.requorum.e2e.world;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process in the world. It ends with the world at the latest. */
public final class WorldProcess {
  private static final Set<Path> BEGUN_LOGS = ConcurrentHashMap.newKeySet();

  private final Process process;
  private final Path log;
  private final long logBefore;

  /** Inherits only PATH. Appends to what earlier processes of this world wrote to the log. */
  WorldProcess(List<String> command, Map<String, String> environment, Path log) {
    this.log = BEGUN_LOGS.add(log) ? Layout.write(log, "") : log;
    this.logBefore = log.toFile().length();
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log.toFile()))
            .redirectInput(Path.of("/dev/null").toFile());
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder.environment().putAll(environment);
    process = Unchecked.call(builder::start);
  }

  long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Sends SIGSTOP. */
  public void freeze() {
    Command.shell("kill -STOP " + pid());
  }

  public boolean isFrozen() {
    return Layout.read(Path.of("/proc/" + pid() + "/status")).contains("State:\tT");
  }

  public void wake() {
    Command.shell("kill -CONT " + pid());
  }

  /** Sends SIGKILL, and returns when it has ended. */
  public void kill() {
    process.destroyForcibly();
    awaitEnd(Duration.ofSeconds(10));
  }

  /** Sends SIGTERM, and does not wait. */
  public void terminate() {
    process.destroy();
  }

  /** Sends SIGTERM, and returns when it has ended. */
  public void stop() {
    terminate();
    awaitEnd(Duration.ofMinutes(1));
  }

  /** Returns the exit status. After a signal, that is 128 plus its number. */
  public int awaitEnd(Duration limit) {
    return process.onExit().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).join().exitValue();
  }

  /** Zero after its end. */
  public Duration cpuTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  long anonymousBytes() {
    try {
      String status = Files.readString(Path.of("/proc/" + pid() + "/status"));
      Matcher kibibytes = Pattern.compile("RssAnon:\\s*(\\d+)").matcher(status);
      return kibibytes.find() ? 1024 * Long.parseLong(kibibytes.group(1)) : 0;
    } catch (IOException ended) {
      return 0;
    }
  }

  void whenEnded(Runnable action) {
    var unused = process.onExit().thenRun(action);
  }

  /** What it has printed, after what earlier runs under the same name printed. */
  public String log() {
    return Layout.read(log);
  }

  /** The end of what this run has printed. */
  String logTail(int bytes) {
    byte[] all = log().getBytes(StandardCharsets.UTF_8);
    int begin = Math.max((int) logBefore, all.length - bytes);
    return new String(all, begin, all.length - begin, StandardCharsets.UTF_8);
  }
}
