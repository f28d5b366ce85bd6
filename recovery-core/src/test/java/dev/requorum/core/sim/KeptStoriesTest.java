package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Stories that went wrong once, shortened and kept: what a seed means changes, these do not. */
class KeptStoriesTest {

  static Stream<Named<Story>> stories() {
    return KeptStories.byName().entrySet().stream()
        .map(one -> Named.of(one.getKey(), one.getValue()));
  }

  @ParameterizedTest
  @MethodSource("stories")
  @DisplayName("Each story that once went wrong goes well now")
  void goesWell(Story story, TestInfo test) {
    assertThat(Simulator.play(story, false).wrongs)
        .as(
            () ->
                test.getDisplayName() + "\n" + String.join("\n", Simulator.play(story, true).told))
        .isEmpty();
  }

  @Test
  @DisplayName("A story is played exactly alike from its seed and from its file")
  void repeatable() {
    Story read = Story.read(StoryGenerator.of(42).lines());

    assertThat(read).isEqualTo(StoryGenerator.of(42));
    assertThat(Simulator.play(read, true).told)
        .isEqualTo(Simulator.play(read, true).told)
        .hasSizeGreaterThan(50);
  }
}
