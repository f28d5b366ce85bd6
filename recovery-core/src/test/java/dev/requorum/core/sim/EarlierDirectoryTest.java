package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EarlierDirectoryTest {

  private static final Path STORY =
      Path.of(
          "src/test/resources/dev/requorum/core/sim/stories",
          "abandoned-restore-with-more-log-than-the-next.story");
  private static final int TURNS = 300;

  @Test
  @DisplayName(
      "A restore that lacks a segment needs no approval once the bucket is repaired and its pod deleted")
  void repaired() throws IOException {
    World world =
        Playthrough.of(Story.read(Files.readAllLines(STORY)), false, new Report(false)).world;
    world.machine(1).powerOn();
    OperatorProcess operator = world.operator(0);
    for (int turn = 0; turn < TURNS && !asksForRepair(operator); turn++) {
      new Owner(world).consent();
      operator.step();
    }
    assertThat(operator.last.message()).contains("Repair the bucket and delete pod");

    world.logs.repair();
    world.kube.restore.orElseThrow().delete();
    for (int turn = 0; turn < TURNS && world.leaders().isEmpty(); turn++) {
      operator.step();
    }

    assertThat(world.leaders()).hasSize(1);
    assertThat(world.report.wrongs).isEmpty();
  }

  private static boolean asksForRepair(OperatorProcess operator) {
    return operator.last.reason() == Reason.AWAITING_APPROVAL
        && operator.last.message().contains("Repair");
  }
}
