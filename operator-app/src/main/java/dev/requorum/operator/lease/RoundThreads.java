package dev.requorum.operator.lease;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the rounds, and begins none while the gate is closed, or after {@link #stop}. A look at a
 * calm cluster takes milliseconds, but one at silent members waits for seconds. So there are as
 * many threads as rounds that wait, up to a limit.
 */
final class RoundThreads extends ThreadPoolExecutor {

  private static final int IDLE_SECONDS = 10;

  private final WriteGate gate;

  RoundThreads(int most, WriteGate gate) {
    super(0, most, IDLE_SECONDS, TimeUnit.SECONDS, new ToIdleThreads());
    this.gate = gate;
    setThreadFactory(new ThreadFactoryBuilder().setNameFormat("round-%d").build());
    setRejectedExecutionHandler((round, threads) -> unlessStopped(() -> getQueue().add(round)));
  }

  @Override
  public void execute(Runnable round) {
    gate.whenOpen(() -> super.execute(() -> unlessStopped(() -> runOrPutBack(round))));
  }

  private void runOrPutBack(Runnable round) {
    if (!gate.pass(round)) {
      execute(round);
    }
  }

  private void unlessStopped(Runnable action) {
    if (!isShutdown()) {
      action.run();
    }
  }

  /** Begins no more rounds, and waits for those under way. It is terminated when they are over. */
  void stop(Duration limit) {
    shutdown();
    var unused = Uninterruptibles.awaitTerminationUninterruptibly(this, limit);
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
