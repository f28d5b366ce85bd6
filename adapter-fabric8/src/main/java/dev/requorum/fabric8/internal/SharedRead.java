package dev.requorum.fabric8.internal;

import com.google.common.base.Suppliers;
import dev.requorum.ports.PortFailure;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request at a time, and one for all callers that come while another is under way. Each
 * caller gets what was read after its call, or the failure. It waits for two requests at most.
 */
final class SharedRead<T> {

  private final Supplier<T> request;
  private final ReentrantLock oneAtATime = new ReentrantLock(true);

  /** The request that is sent next; null as long as no caller needs one. */
  private @Nullable Supplier<Supplier<T>> next;

  SharedRead(Supplier<T> request) {
    this.request = request;
  }

  T get() {
    Supplier<Supplier<T>> mine = join();
    oneAtATime.lock();
    try {
      return mine.get().get();
    } finally {
      oneAtATime.unlock();
    }
  }

  /** How many callers wait now, about. */
  int waiting() {
    return oneAtATime.getQueueLength();
  }

  private synchronized Supplier<Supplier<T>> join() {
    if (next == null) {
      next = Suppliers.memoize(this::send);
    }
    return next;
  }

  private Supplier<T> send() {
    synchronized (this) {
      next = null;
    }
    try {
      T read = request.get();
      return () -> read;
    } catch (PortFailure failure) {
      return () -> {
        throw failure;
      };
    }
  }
}
