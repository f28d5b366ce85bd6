package dev.requorum.programs.pod;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs work that may hang, such as on a bucket, in a thread that does not keep the process alive.
 */
public final class LimitedTask {
  private LimitedTask() {}

  /**
   * @throws TimeoutException if the work has not ended within the limit. It is interrupted then
   */
  public static <T> T run(String name, Duration limit, Callable<T> work)
      throws ExecutionException, InterruptedException, TimeoutException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      task.cancel(true);
    }
  }
}
