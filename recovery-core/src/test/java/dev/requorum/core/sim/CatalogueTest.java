package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Label;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

class CatalogueTest {

  private static final Path ROOT = Path.of("..");

  private static final Map<String, Story> KEPT = KeptStories.byName();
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
    List<String> names = List.of("attempt not counted", "never disarmed", "no window");

    var found = mutants.find(names, Duration.ofMinutes(2), false);

    assertThat(Catalogue.bugs())
        .filteredOn(bug -> names.contains(bug.name()))
        .hasSameSizeAs(names)
        .allSatisfy(
            bug -> assertThat(mutants.firstWrong(bug, found.get(bug.name()).story())).isNotEmpty());
  }

  @Test
  @DisplayName("Each invariant has a planted bug, and its sentence is the label of a property")
  void complete() throws ReflectiveOperationException {
    List<String> labels =
        Stream.of(StormProperties.class.getDeclaredMethods())
            .flatMap(property -> Stream.ofNullable(property.getAnnotation(Label.class)))
            .map(Label::value)
            .toList();
    List<Class<?>> invariants =
        ReflectionSupport.findAllClassesInPackage(
            Invariant.class.getPackageName(),
            type -> Invariant.class.isAssignableFrom(type) && !type.isInterface(),
            name -> true);

    assertThat(invariants).contains(NoFork.class);
    for (Class<?> invariant : invariants) {
      assertThat(labels).contains((String) invariant.getDeclaredField("PROMISE").get(null));
      assertThat(Catalogue.bugs())
          .extracting(PlantedBug::breaks)
          .contains(invariant.getSimpleName());
    }
  }

  @Test
  @DisplayName("Each row and each proof of the fence has a planted bug")
  void fence() {
    assertThat(Catalogue.bugs())
        .extracting(PlantedBug::name)
        .containsAll(Stream.of(FenceRule.values()).map(row -> "row " + row).toList())
        .containsAll(Stream.of(Proof.values()).map(proof -> "proof " + proof).toList());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.requorum.core.sim.Catalogue#bugs")
  @DisplayName("Each planted bug breaks its invariant in its kept story")
  void found(PlantedBug bug) {
    assertThat(mutants.broken(bug, KEPT.get(bug.story()))).as(bug.mistake()).contains(bug.breaks());
  }
}
