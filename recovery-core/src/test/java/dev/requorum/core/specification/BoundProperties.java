package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Limits")
class BoundProperties extends OperatedCluster {

  private static final Duration WINDOW = Duration.ofHours(1);

  @Property(tries = 10)
  @Tag("S22")
  @Label(
      "At most maxAttempts rebuilds begin within the attempt window, however often the quorum is"
          + " lost. Then the operator waits until the first of them no longer counts")
  void attempts(
      @ForAll @IntRange(min = 1, max = AttemptLimits.MOST) int maxAttempts,
      @ForAll("losses") Loss loss,
      @ForAll Strategy strategy,
      @ForAll boolean acknowledged) {
    givenHealthy(3).by(strategy);
    limit(maxAttempts, Duration.ofMinutes(1));
    for (int attempt = 1; attempt <= maxAttempts; attempt++) {
      loss.hit(world);
      endsWellAfterAttempts(attempt);
      if (acknowledged) {
        world.acknowledge(incident().id());
      }
      operator.steps(3);
    }
    loss.hit(world);
    until(Reason.ATTEMPTS_EXHAUSTED);
    doesNothingFor(30);

    world.advance(WINDOW);
    endsWellAfterAttempts(maxAttempts + 1);
    assertThat(begun().get(maxAttempts)).isAfterOrEqualTo(begun().get(0).plus(WINDOW));
  }

  @Property(tries = 10)
  @Tag("S22")
  @Label("No rebuild begins before the cool-down of the last one is over")
  void coolDown(@ForAll("losses") Loss loss, @ForAll @IntRange(min = 20, max = 90) int seconds) {
    givenHealthy(3);
    limit(10, Duration.ofSeconds(seconds));
    for (int attempt = 1; attempt <= 3; attempt++) {
      loss.hit(world);
      endsWellAfterAttempts(attempt);
    }

    assertThat(begun().get(1)).isAfterOrEqualTo(begun().get(0).plusSeconds(seconds));
    assertThat(begun().get(2)).isAfterOrEqualTo(begun().get(1).plusSeconds(seconds));
  }

  private void limit(int attempts, Duration coolDown) {
    use(
        Operator.POLICY.toBuilder()
            .attempts(new AttemptLimits(attempts, WINDOW, coolDown))
            .build());
  }

  private List<Instant> begun() {
    return everRecorded().flatMap(one -> one.startedAt().stream()).distinct().toList();
  }
}
