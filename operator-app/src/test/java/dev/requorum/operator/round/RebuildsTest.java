package dev.requorum.operator.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.status.Turns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("unit")
class RebuildsTest {

  private static final ClusterRef GROWING = new ClusterRef("other", "growing");

  private final Instant now = SampleRecords.rebuilding().ongoing().orElseThrow().progress().since();
  private final List<ClusterRef> woken = new ArrayList<>();
  private final Rebuilds rebuilds = new Rebuilds(1, () -> now, woken::add);

  @Test
  @DisplayName("A cluster that waits to add a learner is woken once when the rebuild has ended")
  void wakes() {
    decided(Turns.healthy().record(SampleRecords.rebuilding()));
    assertThat(rebuilds.mayAddLearner(GROWING)).isFalse();
    decided(Turns.healthy().record(SampleRecords.rebuilding()));
    assertThat(woken).isEmpty();

    decided(Turns.healthy().record(SampleRecords.scalingOut()));
    decided(Turns.healthy().record(SampleRecords.scalingOut()));

    assertThat(woken).containsExactly(GROWING);
    assertThat(rebuilds.mayAddLearner(GROWING)).isTrue();
  }

  private void decided(Turns turns) {
    Turn turn = turns.turn();
    rebuilds.decided(turn.observation(), turn.record(), turn.decision());
  }
}
