package dev.requorum.jetcd;

import com.google.common.collect.Iterators;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Counts only the time in which this process could have read an answer. It ticks on the threads
 * that serve the connections, and a tick that comes late counts no more than any other. So it is
 * slow while the process lacks CPU, and stands still while the process does.
 *
 * <p>Safe for use by many threads.
 */
final class ListeningClock implements AutoCloseable {

  private static final long TICK_MILLIS = 50;

  private record Timer(long dueMillis, CompletableFuture<Void> over) {}

  private final Iterator<EventExecutor> threads;
  private final List<Timer> timers = new CopyOnWriteArrayList<>();
  private volatile long millis;
  private volatile boolean closed;
  private volatile Future<?> next = CompletableFuture.completedFuture(null);

  ListeningClock(EventLoopGroup io) {
    threads = Iterators.cycle(io);
  }

  /** Completes when the clock has run for that long, unless it is closed before. */
  CompletableFuture<Void> timer(Duration time) {
    Timer timer = new Timer(millis + time.toMillis(), new CompletableFuture<>());
    timers.add(timer);
    return timer.over();
  }

  /** Call it once, when all questions are asked: a process that lacks CPU is slow to ask, too. */
  void start() {
    try {
      next = threads.next().schedule(this::tick, TICK_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException channelsClosed) {
      timers.forEach(timer -> timer.over().complete(null));
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one tick runs at a time
  private void tick() {
    if (!closed) {
      millis += TICK_MILLIS;
      timers.stream()
          .filter(timer -> timer.dueMillis() <= millis)
          .forEach(timer -> timer.over().complete(null));
      start();
    }
  }

  @Override
  public void close() {
    closed = true;
    next.cancel(false);
  }
}
