package dev.requorum.e2e.world;

import com.google.common.util.concurrent.Uninterruptibles;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a step in its own thread: after a period, or sooner if it is woken. */
final class Loop {
  private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

  private final Semaphore woken = new Semaphore(0);
  private volatile boolean stopped;

  /** A step that fails is logged, and tried again like any other. */
  void start(String name, Duration period, Runnable step) {
    Thread thread = new Thread(() -> run(period, step), name);
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Duration period, Runnable step) {
    while (!stopped) {
      try {
        step.run();
      } catch (RuntimeException e) {
        LOG.warn("{} failed", Thread.currentThread().getName(), e);
      }
      if (Uninterruptibles.tryAcquireUninterruptibly(woken, period)) {
        woken.drainPermits();
      }
    }
  }

  void wake() {
    woken.release();
  }

  <T> Loop wakeOnChanges(SharedIndexInformer<T> informer) {
    informer.addEventHandler(
        new ResourceEventHandler<T>() {
          @Override
          public void onAdd(T object) {
            wake();
          }

          @Override
          public void onUpdate(T before, T now) {
            wake();
          }

          @Override
          public void onDelete(T object, boolean finalStateUnknown) {
            wake();
          }
        });
    return this;
  }

  void stop() {
    stopped = true;
  }
}
