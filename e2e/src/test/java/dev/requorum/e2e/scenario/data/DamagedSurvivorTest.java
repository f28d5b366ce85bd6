package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Damage;
import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import io.fabric8.kubernetes.api.model.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@WithOwnOperator
@DisplayName("The new directory of a survivor is damaged before its first start")
class DamagedSurvivorTest extends Scenario {

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"Restore", "ForceNewCluster"})
  @Tag(ASSURANCE)
  @Tag("S20")
  @DisplayName("the cluster is rebuilt from the original again, and both rebuilds are reported")
  void isRebuiltAgain(String strategy, @TempDir Path directory) throws IOException {
    Path gate = directory.resolve("gate");
    useOperator(SafetyOperator.waitingAtNoReturn(gate));
    start(PLAIN_TEXT, "recovery: {strategy: %s, coolDown: 1s}".formatted(strategy));
    Baseline before = Baseline.of(cluster, 0);
    Path original = member(0).files();
    member(0).local().restartLate();
    cluster.loseDisks(List.of(1, 2));
    cluster.await("the point of no return", () -> cluster.recovery().noReturnAt != null);

    Damage.ZEROED_PAGES.apply(original.resolveSibling(cluster.recovery().id + "-1/member"));
    Files.createFile(gate);

    before.assertRecovered();
    assertThat(cluster.attempts()).isEqualTo(2);
    assertThat(cluster.events("PossibleDataLoss"))
        .extracting(Event::getMessage)
        .hasSize(2)
        .anyMatch(message -> message.contains("before the operator saw it serve"));
  }
}
