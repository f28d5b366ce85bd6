package dev.requorum.core.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A member whose pod is being replaced is waited for, and nobody is told of a trouble")
class PodRestartTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters; 1 leads; 0 down; 0 pod ends               | true
          1 voter; 0 down; 0 pod ends                         | true
          1 voter; 0 down; 0 pod Ready; 0 pod ends            | true
          1 voter; 0 down; 0 pod 59 s old                     | true
          1 voter; 0 down; 0 pod runs; 0 pod 59 s old         | true
          # it crashed, hangs, or does not start
          1 voter; 0 down                                     | false
          1 voter; 0 down; 0 pod 60 s old                     | false
          1 voter; 0 down; 0 pod runs                         | false
          1 voter; 0 down; 0 pod 59 s old; 0 ImagePullBackOff | false
          1 voter; 0 no pod                                   | false
          # more is wrong than its pod
          1 voter; 0 gone                                     | false
          1 voter; 0 down; 0 pod ends; 0 node silent          | false
          1 voter; 0 down; 0 pod 59 s old; NODES hidden       | false
          5 voters; 2 leads; 0 1 down; 0 pod ends             | false
          """)
  void restarts(Look look, boolean restarts) {
    Decision decision = look.decide(Recorded.noIncident(look));
    assertThat(decision.reason() == Reason.ROLLING_OUT).isEqualTo(restarts);
    if (restarts) {
      assertThat(decision.message()).isEqualTo("Waiting for demo-0 to restart");
      assertThat(decision.blocked()).isFalse();
    }
  }
}
