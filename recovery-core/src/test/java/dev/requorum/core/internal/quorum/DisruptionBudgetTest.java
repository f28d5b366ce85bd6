package dev.requorum.core.internal.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Evictions")
class DisruptionBudgetTest {

  @ParameterizedTest(name = "{0}, incident {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # a majority while all is well, so that a node can be drained
          1 voter                       | false | 0
          2 voters                      | false | 2
          3 voters                      | false | 2
          4 voters                      | false | 3
          5 voters                      | false | 3
          3 voters; size 1              | false | 2
          # otherwise all that run
          3 voters; 1 down              | false | 2
          5 voters; 1 down              | false | 4
          5 voters; 1 2 down            | false | 3
          3 voters                      | true  | 3
          3 voters; no leader; 1 2 gone | false | 3
          5 voters; no leader           | false | 5
          3 voters; 2 a learner         | false | 3
          1 voter; size 3               | false | 3
          """)
  @DisplayName("must leave so many members running:")
  void left(Look look, boolean incident, int left) {
    assertThat(DisruptionBudget.minAvailable(look.goal().size(), look.assess(), incident))
        .isEqualTo(left);
  }
}
