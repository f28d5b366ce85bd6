package dev.requorum.core.internal.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.requorum.core.model.Look;
import dev.requorum.ports.ClusterGoal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The addresses that the pod of a task gets")
class VoterUrlsTest {

  @Test
  @DisplayName("are the client URLs of the voters, the leader first")
  void leaderFirst() {
    Look look = Look.of("3 a learner; 1 leads");
    ClusterGoal goal = look.seen().goal();

    assertThat(VoterUrls.of(goal, look.assess()))
        .containsExactly(
            entry("demo-1", goal.clientUrl("demo-1")),
            entry("demo-0", goal.clientUrl("demo-0")),
            entry("demo-2", goal.clientUrl("demo-2")));
  }
}
