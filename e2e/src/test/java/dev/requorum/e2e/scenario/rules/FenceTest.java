package dev.requorum.e2e.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.clients.Clients;
import dev.requorum.e2e.clients.Judge;
import dev.requorum.e2e.clients.Loss;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.safety.Rule;
import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.stage.AcknowledgedWrites;
import dev.requorum.e2e.stage.Partition;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithOwnOperator
@DisplayName("When a rebuild from member 2 has begun, the others come back behind a cut")
class FenceTest extends Scenario {
  private static final List<Integer> LOST = List.of(0, 1);

  @TempDir private Path directory;
  private AcknowledgedWrites writes;
  private long committedAt;

  @Test
  @DisplayName("nobody is stopped, the status says why, and the rebuild is called off")
  void rebuildIsCalledOff() throws IOException {
    useOperator(SafetyOperator.waitingFor(directory.resolve("gate")));
    start(FORCED);

    Partition cut = comeBackBehindACut();
    assertThat(cluster.awaitCondition("RecoveryBlocked", "True").getMessage()).contains("demo-0");
    assertThat(writes.write()).isTrue();
    assertThat(member(2).tryPut("who", "the new cluster")).isFalse();
    assertThat(cluster.replicas()).isEqualTo(3);
    cut.heal();

    cluster.awaitPhase("");
    cluster.awaitEvents("Healed");
    writes.assertKept();
    assertThat(cluster.condition("DataLossPossible").getStatus()).isEqualTo("False");
  }

  @Test
  @Tag(Rule.OFF)
  @DisplayName(
      "without the rule, two clusters with one id accept writes and give different answers")
  void twoClusters() throws IOException {
    useOperator(SafetyOperator.waitingFor(directory.resolve("gate"), Rule.FENCE));
    start(FORCED);

    comeBackBehindACut();
    member(2).awaitWrites();
    // Nothing may change from here on. The operator may just have restarted the survivor.
    operator().kill();
    cluster.await("the survivor is back", () -> member(2).tryPut("who", "the new cluster"));
    member(0).put("who", "the old cluster");

    assertThat(member(2).etcdctl("get", "who")).contains("the new cluster");
    assertThat(member(1).etcdctl("get", "who")).contains("the old cluster");
    assertThat(member(2).status().clusterId()).isEqualTo(member(0).status().clusterId());
    assertThat(member(0).voters()).hasSize(3);
    assertThat(member(2).voters()).hasSize(1);
    writes.assertMissingOn(member(2));
  }

  @Test
  @Tag(Rule.OFF)
  @DisplayName("without the rule, the judge of histories finds that fork")
  void judgeFindsTheFork() throws IOException {
    assumeTrue(!Site.isCluster(), "the clients of histories need the local world");
    useOperator(SafetyOperator.waitingFor(directory.resolve("gate"), Rule.FENCE));
    start(FORCED, PLAIN_TEXT);

    try (Clients clients = new Clients(cluster)) {
      comeBackBehindACut();
      cluster.await("the loss is recorded", () -> cluster.recovery().dataLoss != null);
      operator().kill();
      clients.awaitWrites(10, List.of(member(2)));
      clients.awaitWrites(10, cluster.members(LOST));

      Loss loss = Loss.of(cluster.recovery(), committedAt, committedAt);
      assertThat(new Judge(clients.operations(), List.of(loss), Optional.empty()).violations())
          .anyMatch(said -> said.matches("two clusters answer: .*asked of member [01].*"));
    }
  }

  /** The operator waits at its gate until they accept writes. Kubernetes sees both sides. */
  private Partition comeBackBehindACut() throws IOException {
    Partition cut = cutWithOperator(List.of(2), LOST);
    cluster.holdDown(LOST);
    cluster.awaitPhase("Rebuilding");
    committedAt = System.nanoTime();
    cluster.release(LOST);
    writes = new AcknowledgedWrites(member(0));
    writes.awaitMore(2);
    Files.createFile(directory.resolve("gate"));
    return cut;
  }
}
