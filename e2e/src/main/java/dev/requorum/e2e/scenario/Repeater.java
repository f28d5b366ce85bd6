package dev.requorum.e2e.scenario;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Repeats a task in the background until it is closed. */
public final class Repeater implements AutoCloseable {
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> rounds;

  /** The first round begins after one pause. */
  public Repeater(Duration pause, Runnable task) {
    long millis = pause.toMillis();
    rounds = thread.scheduleWithFixedDelay(() -> run(task), millis, millis, TimeUnit.MILLISECONDS);
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (KubernetesClientException busy) {
      // The next round tries again.
    }
  }

  /** Waits for the round that is under way, and throws if the task has failed. */
  @Override
  public void close() {
    thread.shutdown();
    if (!Uninterruptibles.awaitTerminationUninterruptibly(thread, TestCluster.LIMIT)) {
      throw new IllegalStateException("a background task did not end");
    }
    if (!rounds.isCancelled()) {
      Futures.getUnchecked(rounds);
    }
  }
}
