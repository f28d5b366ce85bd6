package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CatalogueTest {

  private static final Path ROOT = Path.of("..");

  private static MutantLoader mutants;

  @BeforeAll
  static void plant() throws IOException {
    mutants = new MutantLoader(ROOT, Catalogue.bugs());
  }

  @Test
  @DisplayName("No two planted bugs have the same name, which would activate both")
  void names() {
    assertThat(Catalogue.bugs()).extracting(PlantedBug::name).doesNotHaveDuplicates();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.requorum.core.sim.Catalogue#bugs")
  @DisplayName("Each planted bug has a story that goes wrong with the bug, and well without it")
  void found(PlantedBug bug) throws IOException {
    Story story = Story.read(Files.readAllLines(bug.story(ROOT)));

    assertThat(Simulator.firstWrong(story)).isEmpty();
    assertThat(mutants.firstWrong(bug, story)).as(bug.mistake()).isNotEmpty();
  }
}
