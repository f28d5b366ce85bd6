package dev.requorum.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.Copy;
import dev.requorum.ports.etcd.ProbeLimits;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S22")
@DisplayName("S22: a policy bounds each wait, and refuses what is no bound, by name")
class RecoveryPolicyTest {

  private static final List<String> WAITS =
      List.of(
          "gracePeriod",
          "downGracePeriod",
          "incidentInterval",
          "calmInterval",
          "longestCredit",
          "lastKnownInterval",
          "announcementAge",
          "stepLimit");

  @ParameterizedTest(name = "{0} s")
  @ValueSource(longs = {0, -1})
  @DisplayName("no wait is zero, or less")
  void positive(long seconds) {
    for (String name : WAITS) {
      assertThatThrownBy(
              () -> Copy.with(RecoveryPolicy.defaults(), name, Duration.ofSeconds(seconds)))
          .rootCause()
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith(name + " must be longer than zero");
    }
  }

  @Test
  @DisplayName("what may come back is waited for at least as long as what cannot")
  void longerForTheDown() {
    Duration minute = Duration.ofMinutes(1);
    RecoveryPolicy equal = RecoveryPolicy.defaults().withWindows(minute, minute);
    assertThat(equal.gracePeriod()).isEqualTo(minute);
    assertThat(equal.downGracePeriod()).isEqualTo(minute);
    assertThatThrownBy(() -> equal.withWindows(minute, minute.minusMillis(1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("downGracePeriod must not be shorter than gracePeriod");
  }

  @Test
  @DisplayName("a restore raises the revision by one at least")
  void bump() {
    RecoveryPolicy policy = RecoveryPolicy.defaults();
    assertThat(policy.withLimits(policy.attempts(), 1).revisionBump()).isEqualTo(1);
    assertThatThrownBy(() -> policy.withLimits(policy.attempts(), 0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("revisionBump must be 1 or more");
  }

  @Test
  @DisplayName("from one rebuild within the window to as many as are remembered")
  void attempts() {
    Duration hour = Duration.ofHours(1);
    assertThat(new AttemptLimits(1, hour, hour).maxAttempts()).isEqualTo(1);
    assertThat(new AttemptLimits(AttemptLimits.MOST, hour, hour).maxAttempts()).isEqualTo(10);
    for (int wrong : new int[] {0, AttemptLimits.MOST + 1}) {
      assertThatThrownBy(() -> new AttemptLimits(wrong, hour, hour))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("maxAttempts must be from 1 to 10, not " + wrong);
    }
    assertThatThrownBy(() -> new AttemptLimits(1, Duration.ZERO, hour))
        .hasMessageStartingWith("window must be longer");
    assertThatThrownBy(() -> new AttemptLimits(1, hour, Duration.ZERO))
        .hasMessageStartingWith("coolDown must be longer");
  }

  @Test
  @DisplayName("A builder starts with the defaults, and sets each value by its name")
  void builder() {
    ProbeLimits probes = new ProbeLimits(Duration.ofSeconds(3), Duration.ofSeconds(9));
    AttemptLimits attempts = new AttemptLimits(1, Duration.ofHours(2), Duration.ofHours(1));

    RecoveryPolicy built =
        RecoveryPolicy.builder()
            .gracePeriod(Duration.ofSeconds(21))
            .downGracePeriod(Duration.ofSeconds(22))
            .incidentInterval(Duration.ofSeconds(23))
            .calmInterval(Duration.ofSeconds(24))
            .longestCredit(Duration.ofSeconds(25))
            .lastKnownInterval(Duration.ofSeconds(26))
            .announcementAge(Duration.ofSeconds(27))
            .stepLimit(Duration.ofSeconds(28))
            .probeLimits(probes)
            .attempts(attempts)
            .revisionBump(7)
            .build();

    assertThat(built)
        .isEqualTo(
            new RecoveryPolicy(
                Duration.ofSeconds(21),
                Duration.ofSeconds(22),
                Duration.ofSeconds(23),
                Duration.ofSeconds(24),
                Duration.ofSeconds(25),
                Duration.ofSeconds(26),
                Duration.ofSeconds(27),
                Duration.ofSeconds(28),
                probes,
                attempts,
                7));
    assertThat(built.toBuilder().build()).isEqualTo(built);
    assertThat(RecoveryPolicy.builder().build()).isEqualTo(RecoveryPolicy.defaults());
  }
}
