package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RemovedMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
  @Tag("assurance")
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

  @Test
  @DisplayName("the last check stops a move, too")
  void move() {
    MutantLoader.activate(List.of("guard of a learner"));

    assertThat((String) mutants.call(MoveBesideNamesake.class, "firstWrong", List.of()))
        .contains("Before a learner is added", "a former demo-0");
    assertThat(MoveBesideNamesake.firstWrong()).isEmpty();
  }

  private static final class MoveBesideNamesake {
    static String firstWrong() {
      MoveStory story = new MoveStory(3, 3, true);
      World world = story.world;
      story.followUntil(() -> story.voters().equals("3+1"));
      RecoveryRecord record = world.record();
      var namesake = new RemovedMember("demo-0", world.machine(2).node, world.now());
      world.records.all.add(
          record.withLastKnown(record.lastKnown().withRemoved(List.of(namesake))));
      story.followUntil(() -> story.voters().equals("3+2"));
      return world.report.firstWrong();
    }
  }
}
