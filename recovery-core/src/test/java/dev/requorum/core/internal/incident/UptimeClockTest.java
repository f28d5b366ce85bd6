package dev.requorum.core.internal.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.record.Uptime;
import dev.requorum.ports.record.UptimeClock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The uptime of a process")
class UptimeClockTest {

  @Test
  @DisplayName("counts from its start, also if the nanoseconds overflow")
  void countsFromStart() {
    UUID process = new UUID(0, 1);
    AtomicLong nanoTime = new AtomicLong(Long.MAX_VALUE);
    UptimeClock clock = UptimeClock.start(process, nanoTime::get);

    nanoTime.addAndGet(Duration.ofSeconds(7).toNanos());

    assertThat(clock.now()).isEqualTo(new Uptime(process.toString(), Duration.ofSeconds(7)));
  }
}
