package dev.requorum.fabric8.objects;

import com.google.common.base.Throwables;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Sends one request at a time, and one for all callers that come while another is under way. Each
 * caller gets what was read after its call, or the failure. It waits for two requests at most.
 */
final class SharedRead<T> {

  private final Supplier<T> request;
  private final ReentrantLock oneAtATime = new ReentrantLock(true);

  /** The answer to the request that is sent next. */
  private volatile CompletableFuture<T> next = new CompletableFuture<>();

  SharedRead(Supplier<T> request) {
    this.request = request;
  }

  T get() {
    CompletableFuture<T> mine = next;
    oneAtATime.lock();
    try {
      if (!mine.isDone()) {
        next = new CompletableFuture<>();
        return mine.completeAsync(request, Runnable::run).join();
      }
      return mine.join();
    } catch (CompletionException e) {
      Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
      throw e;
    } finally {
      oneAtATime.unlock();
    }
  }

  /** How many callers wait now, about. */
  int waiting() {
    return oneAtATime.getQueueLength();
  }
}
