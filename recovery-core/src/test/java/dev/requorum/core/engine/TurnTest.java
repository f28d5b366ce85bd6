package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A turn on a healthy cluster of three")
class TurnTest {

  private final Turn turn = Look.of("3 voters").turn();

  @Test
  @DisplayName("lets evictions take one member")
  void evictions() {
    assertThat(turn.minAvailable()).isEqualTo(2);
  }

  @Test
  @DisplayName("does more than advance a record that has other members")
  void advances() {
    assertThat(turn.onlyAdvances(turn.record())).isTrue();
    assertThat(turn.onlyAdvances(Look.of("5 voters").record())).isFalse();
  }
}
