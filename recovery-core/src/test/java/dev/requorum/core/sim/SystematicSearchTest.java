package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystematicSearchTest {
  @ParameterizedTest(name = "in a cluster of {0}")
  @ValueSource(ints = {1, 3, 5})
  @Tag("assurance")
  @DisplayName("Each single fault at each point of each course ends with a whole cluster")
  void singleFaults(int size) {
    Report played = SystematicSearch.play(1, size);

    assertThat(played.wrongs).isEmpty();
    assertThat(played.times("ended whole")).isPositive().isEqualTo(played.times("stories"));
    assertThat(played.times("new directories lost, and told")).isPositive();
  }
}
