package dev.requorum.operator.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.operator.TestOperator;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A standby")
class ObservedLeaseTest {

  private final ZonedDateTime start = ZonedDateTime.now(ZoneOffset.UTC);
  private long nanoTime;
  private final ObservedLease lease =
      new ObservedLease(new TestOperator("any").config().lease(), () -> nanoTime, begun -> {});

  @ParameterizedTest(name = "its clock is ahead by {0}")
  @ValueSource(strings = {"PT0S", "PT13S", "PT24H", "-PT13S", "-PT24H"})
  @DisplayName("takes the Lease only when it has seen no renewal for as long as the Lease lasts")
  void clocks(Duration ahead) {
    for (int second = 0; second < 60; second += 2) {
      assertThat(mayTakeAfter(2, held("leader", start.minus(ahead).plusSeconds(second)))).isFalse();
    }
    Lease last = held("leader", start.minus(ahead).plusSeconds(60));
    assertThat(mayTakeAfter(120, last)).as("it saw this renewal late").isFalse();
    assertThat(mayTakeAfter(11, last)).isFalse();
    assertThat(mayTakeAfter(2, last)).isTrue();
  }

  @Test
  @DisplayName("takes a Lease that was given back, or that says nothing, at once")
  void free() {
    assertThat(mayTakeAfter(0, held("", start))).isTrue();
    assertThat(mayTakeAfter(0, new Lease())).isTrue();
  }

  private static Lease held(String holder, ZonedDateTime renewed) {
    var spec = new LeaseBuilder().withNewSpec().withHolderIdentity(holder);
    return spec.withLeaseDurationSeconds(12).withRenewTime(renewed).endSpec().build();
  }

  /** Asks the rule of the library, which is protected. */
  private boolean mayTakeAfter(int seconds, Lease stored) {
    nanoTime += Duration.ofSeconds(seconds).toNanos();
    return new LeaderElector(null, null, null) {
      boolean mayTake() {
        return canBecomeLeader(lease.toRecord(stored));
      }
    }.mayTake();
  }
}
