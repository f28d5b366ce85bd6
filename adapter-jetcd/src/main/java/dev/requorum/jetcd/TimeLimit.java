package dev.requorum.jetcd;

import dev.requorum.ports.Fact;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One bound in time over one or more calls, counted from its creation. */
record TimeLimit(Duration total, Deadline deadline) {

  /** gRPC ends each call at its deadline; this much later nobody waits for gRPC any more. */
  private static final long SLACK_MILLIS = 500;

  static TimeLimit of(Duration total) {
    return new TimeLimit(total, Deadline.after(total.toNanos(), TimeUnit.NANOSECONDS));
  }

  static CompletableFuture<Void> timer(Duration time) {
    return new CompletableFuture<Void>()
        .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS);
  }

  <T> Fact<T> answer(CompletableFuture<Fact<T>> question) {
    await(question);
    return question.getNow(Fact.unknown(passed()));
  }

  /** Waits until the future is done, the limit has passed, or the thread is interrupted. */
  void await(CompletableFuture<?> future) {
    try {
      long millis = deadline.timeRemaining(TimeUnit.MILLISECONDS) + SLACK_MILLIS;
      future.get(Math.max(0, millis), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // the caller reads the future
    }
  }

  /** Whether at least that much of it is left. */
  boolean leaves(Duration time) {
    return deadline.timeRemaining(TimeUnit.NANOSECONDS) >= time.toNanos();
  }

  String passed() {
    return "no answer within " + total.toMillis() + " ms";
  }
}
