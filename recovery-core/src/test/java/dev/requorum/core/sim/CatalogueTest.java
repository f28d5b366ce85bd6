package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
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

  @Test
  @Tag("assurance")
  @DisplayName("A hunt for several bugs at once finds a story for each that fails with it alone")
  void hunt() {
    List<String> names = List.of("act before record", "original started", "silent is gone");

    var found = mutants.find(names, Duration.ofMinutes(2), false);

    assertThat(Catalogue.bugs())
        .filteredOn(bug -> names.contains(bug.name()))
        .hasSameSizeAs(names)
        .allSatisfy(
            bug -> assertThat(mutants.firstWrong(bug, found.get(bug.name()).story())).isNotEmpty());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.requorum.core.sim.Catalogue#bugs")
  @Tag("assurance")
  @DisplayName("Each planted bug has a story that goes wrong with the bug, and well without it")
  void found(PlantedBug bug) throws IOException {
    Story story = Story.read(Files.readAllLines(bug.story(ROOT)));

    assertThat(Simulator.firstWrong(story)).isEmpty();
    assertThat(mutants.firstWrong(bug, story)).as(bug.mistake()).isNotEmpty();
  }
}
