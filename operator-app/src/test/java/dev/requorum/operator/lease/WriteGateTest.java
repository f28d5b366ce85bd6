package dev.requorum.operator.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("unit")
@DisplayName("The gate of a leader")
class WriteGateTest {

  private final AtomicLong nanoTime = new AtomicLong();
  private final AtomicBoolean inTime = new AtomicBoolean(true);
  private final WriteGate gate = new WriteGate(nanoTime::get);
  private final List<String> happened = new ArrayList<>();

  @BeforeEach
  void lead() {
    gate.afterAnotherLeader(() -> happened.add("anew"));
    gate.renewed(inTime::get);
  }

  @Test
  @DisplayName("closes at the deadline, and begins no round until the next renewal")
  void late() {
    inTime.set(false);

    assertThat(gate.pass(() -> happened.add("too early"))).isFalse();
    gate.whenOpen(() -> happened.add("round"));
    assertThat(happened).isEmpty();

    gate.renewed(() -> true);
    assertThat(happened).containsExactly("round");
    assertThat(gate.stepDowns()).isOne();
  }

  @Test
  @DisplayName("stays closed for a round that was under way, even if the renewal wakes up first")
  void roundUnderWay() {
    boolean ran =
        gate.pass(
            () -> {
              inTime.set(false);
              gate.renewed(() -> true);
              assertThat(gate.hasLease()).isTrue();
              assertThat(gate.isOpen()).isFalse();
            });

    assertThat(ran).isTrue();
    assertThat(gate.isOpen()).isTrue();
  }

  @Test
  @DisplayName("closes at once for another holder, and forgets all before the next round")
  void anotherLeader() {
    gate.notOurs();
    gate.whenOpen(() -> happened.add("round"));
    assertThat(gate.isOpen()).isFalse();

    gate.renewed(() -> true);
    gate.renewed(() -> true);

    assertThat(happened).containsExactly("anew", "round");
  }

  @Test
  @DisplayName("is stuck if a round keeps it closed for a minute after the renewal")
  void stuck() {
    long longerThanLimit = WriteGate.LONGEST_ROUND.plusSeconds(1).toNanos();

    gate.pass(
        () -> {
          inTime.set(false);
          assertThat(gate.isOpen()).isFalse();
          nanoTime.addAndGet(longerThanLimit);
          gate.renewed(() -> true);
          assertThat(gate.isStuck()).as("the time without the Lease does not count").isFalse();
          nanoTime.addAndGet(longerThanLimit);
          assertThat(gate.isStuck()).isTrue();
        });

    assertThat(gate.isStuck()).isFalse();
  }

  @Test
  @DisplayName("stays closed after a stop")
  void stopped() {
    gate.stop();
    gate.renewed(() -> true);

    assertThat(gate.isOpen()).isFalse();
  }
}
