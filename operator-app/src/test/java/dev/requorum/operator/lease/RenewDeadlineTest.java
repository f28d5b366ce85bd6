package dev.requorum.operator.lease;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RenewDeadlineTest {

  private final AtomicLong second = new AtomicLong();

  @Test
  @DisplayName("No act begins after the deadline, which counts from the start of the last renewal")
  void noActAfterwards() {
    try (var deadline = new RenewDeadline(Duration.ofSeconds(8), this::nanoTime, () -> {})) {
      for (int renewal = 0; renewal < 3; renewal++) {
        long begun = nanoTime();
        second.addAndGet(5); // the call is slow
        deadline.renewed(begun);
        second.addAndGet(2);
        deadline.recorded(null, null, null);
      }
      second.addAndGet(1);
      assertThatThrownBy(() -> deadline.recorded(null, null, null))
          .hasMessageContaining("not renewed in time");
    }
  }

  private long nanoTime() {
    return Duration.ofSeconds(second.get()).toNanos();
  }
}
