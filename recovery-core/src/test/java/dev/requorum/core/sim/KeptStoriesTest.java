package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Stories that went wrong once, shortened and kept: what a seed means changes, these do not. */
class KeptStoriesTest {

  static List<Path> stories() throws IOException {
    try (var files = Files.list(Path.of("src/test/resources/dev/requorum/core/sim/stories"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("stories")
  @DisplayName("Each story that once went wrong goes well now")
  void goesWell(Path file) throws IOException {
    Story story = Story.read(Files.readAllLines(file));
    assertThat(Simulator.play(story, false).wrongs)
        .as(() -> file + "\n" + String.join("\n", Simulator.play(story, true).told))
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
