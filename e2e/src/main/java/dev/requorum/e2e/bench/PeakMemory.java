package dev.requorum.e2e.bench;

import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.world.WorldPod;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Samples the memory of pods, without the page cache. At its end, it adds the most that one of them
 * had to a figure.
 */
final class PeakMemory implements AutoCloseable {
  private final AtomicLong most = new AtomicLong();
  private final Figure megabytes;
  private final Repeater samples;

  PeakMemory(List<WorldPod> pods, Figure megabytes) {
    this.megabytes = megabytes;
    samples =
        new Repeater(
            Duration.ofMillis(100),
            () -> pods.forEach(pod -> most.accumulateAndGet(pod.anonymousBytes(), Math::max)));
  }

  @Override
  public void close() {
    samples.close();
    megabytes.add(most.get() / 1e6);
  }
}
