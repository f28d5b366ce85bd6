package dev.requorum.jetcd;

import dev.requorum.ports.Fact;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * One bound in time over one or more calls.
 *
 * @param deadline at which gRPC ends the calls
 * @param over completes if the bound has passed before that deadline
 * @param slackOver completes a little after that, when the calls have had time to end
 * @param timers by the clock that counts the bound
 */
record TimeLimit(
    Duration total,
    Deadline deadline,
    CompletableFuture<Void> over,
    CompletableFuture<Void> slackOver,
    Function<Duration, CompletableFuture<Void>> timers) {

  /** gRPC ends each call at its deadline; this much later nobody waits for gRPC any more. */
  private static final long SLACK_MILLIS = 500;

  /** By how much a process that lacks CPU extends a bound at most. */
  private static final Duration LONGEST_EXTENSION = Duration.ofMinutes(1);

  /** A bound in real time, counted from now. */
  static TimeLimit of(Duration total) {
    CompletableFuture<Void> never = new CompletableFuture<>();
    return new TimeLimit(total, after(total), never, never, TimeLimit::timer);
  }

  /** A bound for the other side alone: the time that this process loses is not counted. */
  static TimeLimit by(ListeningClock clock, Duration total) {
    return new TimeLimit(
        total,
        after(total.plus(LONGEST_EXTENSION)),
        clock.timer(total),
        clock.timer(total.plusMillis(SLACK_MILLIS)),
        clock::timer);
  }

  private static Deadline after(Duration time) {
    return Deadline.after(time.toNanos(), TimeUnit.NANOSECONDS);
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
      CompletableFuture.anyOf(future, slackOver).get(Math.max(0, millis), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // the caller reads the future
    }
  }

  /** Whether at least that much is left until the deadline. */
  boolean leaves(Duration time) {
    return deadline.timeRemaining(TimeUnit.NANOSECONDS) >= time.toNanos();
  }

  String passed() {
    return "no answer within " + total.toMillis() + " ms";
  }
}
