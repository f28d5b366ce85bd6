package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.name;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A pod that can never start is created again")
class UnstartedPodTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 down; 1 pod outdated; 1 crashed once                 | true
          1 down; 1 pod outdated; 1 ImagePullBackOff             | true
          1 down; 1 pod outdated; 1 Unschedulable                | true
          1 down; 1 crashed once                                 | false
          1 pod outdated                                         | false
          # it starts again by itself
          1 down; 1 pod outdated; 1 OOMKilled                    | false
          1 down; 1 pod outdated; 1 crashed once; 1 pod ends     | false
          # it would lose its data, or may be alive
          1 down; 1 pod outdated; 1 crashed once; 1 claim doomed | false
          1 down; 1 pod outdated; 1 crashed once; 1 node silent  | false
          1 down; 1 pod outdated; 1 crashed once; NODES hidden   | false
          # nothing runs it any more, unless it answers
          1 silent; 1 no node                                    | true
          1 silent; 1 node off                                   | true
          1 down; 1 no node; 1 pod ends                          | true
          1 no node                                              | false
          1 restarted; 1 no node                                 | false
          """)
  void createdAgain(String given, boolean deleted) {
    Look look = healthy(3).but(given);
    assertThat(UnstartedPod.makeAnew(look.seen(), look.lastKnown()).map(NextStep::action))
        .isEqualTo(
            deleted ? Optional.of(new Action.RestartPod(name(1), "pod-1")) : Optional.empty());
  }

  @Test
  @DisplayName("unless a member's data is in the pod itself")
  void withData() {
    Look look = healthy(3).but("1 silent; 1 no node").pod(1, pod -> with(pod, "uid", "claim-1"));
    assertThat(UnstartedPod.makeAnew(look.seen(), look.lastKnown())).isEmpty();
  }
}
