package dev.requorum.e2e.world;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Delays each fsync and fdatasync of a process with strace, until the process ends. */
public final class SlowDisk {
  private final WorldProcess strace;

  SlowDisk(WorldProcess process, Duration delay) {
    String command =
        "strace -f -o /dev/null --trace=%1$s --inject=%1$s:delay_enter=%2$d --attach=%3$d"
            .formatted("fsync,fdatasync", delay.toNanos() / 1_000, process.pid());
    strace =
        new WorldProcess(List.of(command.split(" ")), Map.of(), Layout.LOGS.resolve("strace.log"));
  }

  public static boolean isAvailable() {
    return Command.succeeds("strace -f -qq -o /dev/null --inject=fdatasync:delay_enter=1 true");
  }

  public void mend() {
    strace.terminate();
    strace.awaitEnd(Duration.ofSeconds(10));
  }
}
