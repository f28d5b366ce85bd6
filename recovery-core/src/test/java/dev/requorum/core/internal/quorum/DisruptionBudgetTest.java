package dev.requorum.core.internal.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import org.junit.jupiter.api.DisplayName;

class DisruptionBudgetTest {

  @Table(
      """
      # a majority while all is well, so that a node can be drained
      1 voter                       | 0
      2 voters                      | 2
      3 voters                      | 2
      4 voters                      | 3
      5 voters                      | 3
      3 voters; size 1              | 2
      # otherwise all that run
      3 voters; 1 down              | 2
      5 voters; 1 down              | 4
      5 voters; 1 2 down            | 3
      3 voters                      | 3 | during an incident
      3 voters; no leader; 1 2 gone | 3
      5 voters; no leader           | 5
      3 voters; 2 a learner         | 3
      1 voter; size 3               | 3
      """)
  @DisplayName("Evictions must leave so many members running:")
  void left(Look look, int left, String incident) {
    int size = look.seen().goal().size();

    assertThat(DisruptionBudget.minAvailable(size, look.assess(), incident != null))
        .isEqualTo(left);
  }
}
