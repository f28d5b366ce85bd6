package dev.requorum.operator.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.operator.TestOperator;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("By the clock of its own process")
class LeaseClocksTest {

  private final ZonedDateTime start = ZonedDateTime.now(ZoneOffset.UTC);
  private final AtomicLong nanoTime = new AtomicLong();
  private final ObservedLease lease =
      new ObservedLease(
          new TestOperator("any").config().lease(), nanoTime::get, begun -> {}, () -> {});

  @ParameterizedTest(name = "its clock is ahead by {0}")
  @ValueSource(strings = {"PT0S", "PT13S", "PT24H", "-PT13S", "-PT24H"})
  @DisplayName("a standby takes the Lease only if it saw no renewal for as long as the Lease lasts")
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
  @DisplayName("a standby takes a Lease that was given back, or that says nothing, at once")
  void free() {
    assertThat(mayTakeAfter(0, held("", start))).isTrue();
    assertThat(mayTakeAfter(0, new Lease())).isTrue();
  }

  @Test
  @DisplayName("a leader does not act after the deadline, counted from the start of its renewal")
  void noActAfterwards() {
    var deadline = new RenewDeadline(Duration.ofSeconds(8), nanoTime::get, () -> Instant.EPOCH);
    long begun = nanoTime.get();
    pass(5); // the call is slow
    BooleanSupplier inTime = deadline.after(begun);

    pass(2);
    assertThat(inTime.getAsBoolean()).isTrue();
    pass(1);
    assertThat(inTime.getAsBoolean()).isFalse();
  }

  @Test
  @DisplayName("a leader does not act after its machine was suspended, which stops that clock")
  void suspended() {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    var deadline = new RenewDeadline(Duration.ofSeconds(8), nanoTime::get, now::get);
    BooleanSupplier inTime = deadline.after(nanoTime.get());

    now.set(Instant.EPOCH.plusSeconds(8));

    assertThat(inTime.getAsBoolean()).isFalse();
  }

  private void pass(int seconds) {
    nanoTime.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  private static Lease held(String holder, ZonedDateTime renewed) {
    var spec = new LeaseBuilder().withNewSpec().withHolderIdentity(holder);
    return spec.withLeaseDurationSeconds(12).withRenewTime(renewed).endSpec().build();
  }

  /** Asks the rule of the library, which is protected. */
  private boolean mayTakeAfter(int seconds, Lease stored) {
    pass(seconds);
    return new LeaderElector(null, null, null) {
      boolean mayTake() {
        return canBecomeLeader(lease.toRecord(stored));
      }
    }.mayTake();
  }
}
