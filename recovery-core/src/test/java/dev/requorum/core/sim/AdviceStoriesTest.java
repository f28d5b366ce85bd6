package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Stories in which a person does what docs/reasons.md says, and nothing else. */
class AdviceStoriesTest {
  private static final Path STORIES = Path.of("src/test/resources/dev/requorum/core/sim/advice");

  static List<Path> stories() throws IOException {
    try (var files = Files.list(STORIES)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("stories")
  @DisplayName("The advice for a reason leads to a healthy cluster with its data")
  void helps(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);

    assertThat(AdviceStory.play(lines, false).wrongs)
        .as(() -> file + "\n" + String.join("\n", AdviceStory.play(lines, true).told))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("stories")
  @Tag("assurance")
  @DisplayName("A story in which the person does something goes wrong if the person does nothing")
  void isNeeded(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    List<String> idle = AdviceStory.withoutAdvice(lines);

    assertThat(idle.equals(lines) || AdviceStory.play(idle, false).failed())
        .as("%s", file)
        .isTrue();
  }

  @Test
  @DisplayName("A story goes wrong if the operator does not show its reason")
  void notShown() throws IOException {
    List<String> lines =
        Files.readAllLines(STORIES.resolve("QuorumLost.story")).stream()
            .map(line -> line.replace("QuorumLost", "NoMajority"))
            .toList();

    assertThat(AdviceStory.play(lines, false).wrongs).contains("NoMajority was never shown");
  }
}
