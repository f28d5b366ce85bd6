package dev.requorum.e2e.hunt;

import dev.requorum.e2e.clients.Linearizability;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.world.World;
import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.LongStream;

/**
 * {@code make histories}: clients write and read through the loss of all members but one, and what
 * they were told must be linearizable. e2e/histories/README.md has the settings.
 */
public final class Histories {
  private Histories() {}

  public static void main(String[] args) {
    int number = Program.count("N", 20);
    long first = Program.number("SEED", 0, Long.MAX_VALUE).orElse(Instant.now().getEpochSecond());
    boolean keep = Program.number("KEEP", 0, 99_999).orElse(0L) > 0;
    Linearizability checker = new Linearizability(Binaries.path("check-history"));
    Hunt hunt = new Hunt(World.shared(), Program.count("AT_ONCE", 2));
    hunt.inLanes(
        LongStream.range(first, first + number).mapToObj(Plan::history).toList(),
        plan -> {
          Path file = plan.bundle().resolve("history.json");
          boolean holds = hunt.play(plan, (arena, judge) -> checker.violations(judge, file));
          if (holds && !keep) {
            file.toFile().delete();
            plan.bundle().toFile().delete();
          }
          return holds;
        });
    hunt.exit();
  }
}
