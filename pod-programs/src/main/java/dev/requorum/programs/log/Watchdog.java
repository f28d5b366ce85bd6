package dev.requorum.programs.log;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gives up a replay that hangs. A limit on its whole time would also end each try with a log that
 * is only long.
 */
final class Watchdog {
  private static final Duration TO_STOP = Duration.ofSeconds(1);

  private final Duration period;
  private final AtomicBoolean progressed = new AtomicBoolean();

  Watchdog(Duration period) {
    this.period = period;
  }

  void noteProgress() {
    progressed.setRelease(true);
  }

  /**
   * Runs the replay in a thread that does not keep the process alive.
   *
   * @throws BackupFailure after a whole period without progress
   */
  <T> T run(Callable<T> replay) throws IOException {
    FutureTask<T> result = new FutureTask<>(replay);
    Thread worker = new Thread(result, "replay");
    worker.setDaemon(true);
    worker.start();
    try {
      return await(result);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BackupFailure("interrupted", e);
    } finally {
      result.cancel(true);
      // An interrupted request must leave its bucket before the caller closes that.
      Uninterruptibles.joinUninterruptibly(worker, TO_STOP);
    }
  }

  private <T> T await(FutureTask<T> result) throws ExecutionException, InterruptedException {
    while (true) {
      try {
        return result.get(period.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (!progressed.getAndSet(false)) {
          throw new BackupFailure(
              "the replay of the log made no progress for %d s. Check the bucket, and the disk of the pod's node"
                  .formatted(period.toSeconds()),
              e);
        }
      }
    }
  }
}
