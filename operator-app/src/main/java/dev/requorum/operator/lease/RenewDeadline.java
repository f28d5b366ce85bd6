package dev.requorum.operator.lease;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Until when this process may act as the leader. The deadline counts from the start of its last
 * successful renewal, and is kept by a thread of its own: no call that hangs extends it. Another
 * process waits for longer, from the moment at which it saw that renewal.
 */
final class RenewDeadline implements TurnListener, AutoCloseable {

  private final long limit;
  private final LongSupplier nanoTime;
  private final Runnable missed;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("renew-deadline").setDaemon(true).build());
  private boolean running;
  private long renewed;

  /** Calls {@code missed} once, when the deadline is over. */
  RenewDeadline(Duration limit, LongSupplier nanoTime, Runnable missed) {
    this.limit = limit.toNanos();
    this.nanoTime = nanoTime;
    this.missed = missed;
  }

  /** Takes the time before the renewal was sent. */
  synchronized void renewed(long begun) {
    renewed = begun;
    if (!running) {
      running = true;
      timer.execute(this::check);
    }
  }

  private synchronized long left() {
    return running ? renewed + limit - nanoTime.getAsLong() : limit;
  }

  private void check() {
    long left = left();
    if (left > 0) {
      var unused = timer.schedule(this::check, left, TimeUnit.NANOSECONDS);
    } else {
      missed.run();
    }
  }

  /** A process that was stopped for a while may get here before the timer ends it. */
  @Override
  public void recorded(Observation observation, RecoveryRecord before, Decision decision) {
    if (left() <= 0) {
      throw new IllegalStateException("nothing is done: the Lease was not renewed in time");
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
