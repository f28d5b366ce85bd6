package dev.requorum.e2e.hunt;

import com.google.common.collect.Iterables;
import dev.requorum.e2e.clients.Judge;
import dev.requorum.e2e.clients.Linearizability;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.world.World;
import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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
          boolean holds =
              hunt.play(
                  plan,
                  (arena, judge) ->
                      Stream.of(
                              checker.violations(judge, file),
                              goneThoughHeld(plan, arena, judge),
                              goneThoughLogged(arena, judge))
                          .flatMap(List::stream)
                          .toList());
          if (holds && !keep) {
            file.toFile().delete();
            plan.bundle().toFile().delete();
          }
          return holds;
        });
    hunt.exit();
  }

  private static List<String> goneThoughLogged(Arena arena, Judge judge) {
    return IntStream.range(0, arena.timelines.size())
        .mapToObj(era -> judge.goneThoughLogged(era, arena.log().endOf(arena.timelines.get(era))))
        .flatMap(List::stream)
        .toList();
  }

  /** If the account says that no acknowledged write is lost, all count as held. */
  private static List<String> goneThoughHeld(Plan plan, Arena arena, Judge judge) {
    List<Integer> lost = Iterables.getLast(plan.steps()).members();
    SurvivingLogs logs =
        SurvivingLogs.of(
            arena.cluster.members().stream()
                .filter(member -> !lost.contains(member.ordinal()))
                .toList());
    boolean all = "AllAcknowledged".equals(arena.cluster.recovery().restore.kept);
    return judge.goneThoughHeld(put -> all || logs.hold(put));
  }
}
