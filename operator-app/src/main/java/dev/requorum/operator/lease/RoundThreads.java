package dev.requorum.operator.lease;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the rounds, and begins none before {@link #begin} or after {@link #stop}. A look at a calm
 * cluster takes milliseconds, but one at silent members waits for seconds. So there are as many
 * threads as rounds that wait, up to a limit.
 */
final class RoundThreads extends ThreadPoolExecutor {

  private static final int IDLE_SECONDS = 10;
  private static final int ALL = Integer.MAX_VALUE;

  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  private final Semaphore underWay = new Semaphore(ALL);
  private volatile boolean stopped;

  RoundThreads(int most) {
    super(0, most, IDLE_SECONDS, TimeUnit.SECONDS, new ToIdleThreads());
    setThreadFactory(new ThreadFactoryBuilder().setNameFormat("round-%d").build());
    setRejectedExecutionHandler((round, threads) -> ((ToIdleThreads) getQueue()).put(round));
  }

  void begin() {
    begun.complete(null);
  }

  @Override
  public void execute(Runnable round) {
    var unused = begun.thenRun(() -> super.execute(() -> runUnlessStopped(round)));
  }

  private void runUnlessStopped(Runnable round) {
    if (underWay.tryAcquire()) {
      try {
        if (!stopped) {
          round.run();
        }
      } finally {
        underWay.release();
      }
    }
  }

  /** Begins no more rounds, and waits for those under way. */
  void stop(Duration limit) {
    stopped = true;
    if (Uninterruptibles.tryAcquireUninterruptibly(underWay, ALL, limit)) {
      underWay.release(ALL);
    }
  }

  /** Whether no round is under way, and none will begin. */
  boolean areOver() {
    return stopped && underWay.availablePermits() == ALL;
  }

  /** Takes a round only if a thread is idle. Otherwise the executor starts one, if it may. */
  private static final class ToIdleThreads extends LinkedTransferQueue<Runnable> {

    private static final long serialVersionUID = 1;

    @Override
    public boolean offer(Runnable round) {
      return tryTransfer(round);
    }
  }
}
