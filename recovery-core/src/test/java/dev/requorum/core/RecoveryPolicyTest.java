package dev.requorum.core;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.etcd.ProbeLimits;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S22")
@DisplayName("S22: a policy bounds each wait, and refuses what is no bound, by name")
class RecoveryPolicyTest {

  private static final RecoveryPolicy DEFAULTS = RecoveryPolicy.defaults();

  @ParameterizedTest(name = "{0} s")
  @ValueSource(longs = {0, -1})
  @DisplayName("no wait is zero, or less")
  void positive(long seconds) {
    for (Record limits : List.of(DEFAULTS, DEFAULTS.attempts())) {
      Stream.of(limits.getClass().getRecordComponents())
          .filter(component -> component.getType() == Duration.class)
          .map(RecordComponent::getName)
          .forEach(
              name -> assertRefused(limits, name, Duration.ofSeconds(seconds), "longer than zero"));
    }
  }

  @Test
  @DisplayName("the delay after which Kubernetes notices a silent node is not zero")
  void silentNodeDelay() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RecoveryPolicy.builder().silentNodeDelay(Duration.ZERO).build())
        .withMessageStartingWith("silentNodeDelay must be longer than zero");
  }

  @Test
  @DisplayName("what may come back is waited for at least as long as what cannot")
  void longerForTheDown() {
    Duration minute = Duration.ofMinutes(2);
    RecoveryPolicy equal = DEFAULTS.withWindows(minute, minute);

    assertThat(List.of(equal.gracePeriod(), equal.downGracePeriod())).containsOnly(minute);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> equal.withWindows(minute, minute.minusMillis(1)))
        .withMessageContaining("downGracePeriod must not be shorter than gracePeriod");
  }

  @Test
  @DisplayName("a restore raises the revision by one at least")
  void bump() {
    assertThat(DEFAULTS.withLimits(DEFAULTS.attempts(), 1).revisionBump()).isOne();
    assertRefused(DEFAULTS, "revisionBump", 0, "1 or more");
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "10, 11"})
  @DisplayName("from one rebuild within the window to as many as are remembered")
  void attempts(int allowed, int refused) {
    assertThat(with(DEFAULTS.attempts(), "maxAttempts", allowed).maxAttempts()).isEqualTo(allowed);
    assertRefused(DEFAULTS.attempts(), "maxAttempts", refused, "from 1 to 10, not " + refused);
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

  private static void assertRefused(Record limits, String name, Object value, String rule) {
    assertThatThrownBy(() -> with(limits, name, value))
        .rootCause()
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(name + " must be " + rule);
  }
}
