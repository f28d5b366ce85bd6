package dev.requorum.operator.fleet;

import static dev.requorum.resources.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.resources.world.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@DisplayName("The benchmark of a fleet")
class CalmFleetTest {

  @TempDir private Path work;

  @Test
  @ResourceLock("the addresses of played members")
  @Tag("assurance")
  @DisplayName("runs as make bench starts it, and the Lease has the priority of a leader election")
  void smallest() throws Exception {
    String log = "LOG=" + work.resolve("operator.log");
    Object[] oneClusterOneNodeOneSecond = {"env", log, repository("scripts/fleet"), 1, 1, 1};

    assertThat(Program.run(work, Duration.ofMinutes(5), oneClusterOneNodeOneSecond).result())
        .contains(
            "| 1 new clusters: all are calm after |",
            "| 1 calm clusters: CPU |",
            "| 1 clusters with hourly backups: CPU |",
            "| 1 calm clusters: a loss among them is seen after (median) |",
            "requorum-leader leader-election=");
  }

  @Test
  @DisplayName("fails as soon as the operator ends, with its last words")
  void operatorEnds() throws Exception {
    List<String> options = List.of("-XX:+NoSuchOption");
    try (var operator = new OperatorProcess(options, Map.of(), work.resolve("operator.log"))) {
      assertThatThrownBy(() -> operator.letRun(Duration.ofMinutes(1), "measuring"))
          .hasMessageContainingAll("the operator exited with code 1", "measuring", "NoSuchOption");
    }
  }
}
