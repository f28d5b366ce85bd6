package dev.requorum.e2e.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The plans of seeds")
class PlanTest {
  @Test
  @DisplayName("are the same each time, and have all faults and moments between them")
  void cover() {
    assertThat(steps()).isEqualTo(steps());
    assertThat(steps()).map(Step::fault).contains(Fault.values());
    assertThat(steps()).map(Step::moment).contains(Step.Moment.values());
  }

  private static List<Step> steps() {
    return LongStream.range(0, 200)
        .boxed()
        .flatMap(seed -> Stream.of(Plan.chaos(seed, Set.of()), Plan.history(seed)))
        .flatMap(plan -> plan.steps().stream())
        .toList();
  }
}
