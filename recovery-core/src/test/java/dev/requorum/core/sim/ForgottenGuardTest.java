package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("assurance")
@DisplayName("If a step forgets to wait for its row of the fence")
class ForgottenGuardTest {
  private static final String STOPPED = NoForgottenGuard.class.getSimpleName();
  private static MutantLoader mutants;

  static List<PlantedBug> guards() {
    return Catalogue.bugs().stream().filter(bug -> bug.breaks().equals(STOPPED)).toList();
  }

  @BeforeAll
  static void plant() throws IOException {
    mutants = new MutantLoader(Path.of(".."), guards());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("guards")
  @DisplayName(
      "the last check stops that step, and no kept story forks or gets a voter without memory")
  void isStopped(PlantedBug guard) {
    Map<String, List<String>> broken =
        KeptStories.byName().entrySet().parallelStream()
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey, kept -> mutants.broken(guard, kept.getValue())));

    assertThat(broken.get(guard.story())).contains(STOPPED);
    assertThat(broken)
        .allSatisfy(
            (story, invariants) ->
                assertThat(invariants)
                    .as(story)
                    .doesNotContain(
                        NoFork.class.getSimpleName(),
                        NoMemberWithoutMemory.class.getSimpleName(),
                        OneCopyIsForced.class.getSimpleName()));
  }
}
