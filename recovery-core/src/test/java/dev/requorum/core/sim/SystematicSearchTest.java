package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SystematicSearchTest {
  @Test
  @DisplayName("A cluster of one comes back after each single fault in a restore")
  void clusterOfOne() {
    Report played = SystematicSearch.play(1, 1);

    assertThat(played.wrongs).isEmpty();
    assertThat(played.times("ended whole")).isPositive().isEqualTo(played.times("stories"));
    assertThat(played.times("new directories lost, and told")).isPositive();
  }
}
