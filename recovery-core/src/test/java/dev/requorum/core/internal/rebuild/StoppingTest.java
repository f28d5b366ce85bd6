package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Step;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S23")
@Tag("S26")
@DisplayName("S23, S26: demo-2 of three, the survivor, is about to be stopped")
class StoppingTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2 runs",
        "2 restarted",
        "2 down",
        "2 no pod",
        "1 own volume; 2 no pod",
        "2 down; 2 no node"
      })
  @DisplayName("it is stopped if it answers as itself, or is down with its volume")
  void stopped(String given) {
    assertThat(stop(fenced().but(given)).action()).isEqualTo(stopsAll(fenced()));
  }

  @ParameterizedTest(name = "{0}: blocked {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 pod runs; 2 silent      | false | Restart its pod if it hangs
          2 restarted on other data | false | its container runs
          2 answers as of cluster 9 | true  | member 102 of cluster 9 answers in its place
          2 answers as member 9     | true  | member 9 of cluster
          """)
  @DisplayName("it is not stopped, and it is said why, where")
  void missing(String given, boolean blocked, String inWords) {
    Decision decision = stop(fenced().but(given));
    assertThat(decision.action()).isEqualTo(Action.none());
    assertThat(decision.next().incident().flatMap(Incident::step)).contains(Step.STOP);
    assertThat(decision.reason()).isEqualTo(Reason.SURVIVOR_NOT_HEALTHY);
    assertThat(decision.message()).startsWith("Not stopping demo-2: ").contains(inWords);
    assertThat(decision.blocked()).isEqualTo(blocked);
  }

  @ParameterizedTest(name = "{0}: step {1} ({2})")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 stranded            | ABANDON | SURVIVOR_LOST
          2 answers as member 9 | ABANDON | SURVIVOR_LOST
          # it may be alive
          2 pod runs; 2 silent  | STOP    | SURVIVOR_NOT_HEALTHY
          # it was told to stop, and its pod has not gone
          pods 2 to 1; 2 down   | STOP    | STOPPING
          """)
  @DisplayName("what becomes of it where demo-1 has its volume:")
  void anotherIsLeft(String given, Step step, Reason reason) {
    Decision decision = stop(heldDown().but(given));
    assertThat(decision.next().incident().flatMap(Incident::step)).contains(step);
    assertThat(decision.next().incident().map(Incident::reason)).contains(reason);
  }

  @Test
  @DisplayName("it is not stopped where it cannot be told whether it has its volume")
  void volumesHidden() {
    Look look = fenced().hidden(WorkloadPart.VOLUMES);
    assertThat(stop(look).action()).isEqualTo(Action.none());
    assertThat(stop(look).message()).contains("The volumes cannot be read");
  }

  private static Decision stop(Look look) {
    return Rebuilds.next(look, Recorded.rebuilding(look, Step.STOP, 2));
  }

  private static Action stopsAll(Look look) {
    return new Action.Resize(
        look.seen().workload().statefulSet().value().orElseThrow().orElseThrow(),
        new OrdinalWindow(2, 0));
  }

  /** The others' volumes are lost. */
  private static Look fenced() {
    return Look.lost().window(2, 3);
  }

  /** The fence keeps demo-1 from running; its volume is there. */
  private static Look heldDown() {
    return healthy(3).leaderless().gone(0).noPod(1).window(2, 3);
  }
}
