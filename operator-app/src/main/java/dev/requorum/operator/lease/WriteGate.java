package dev.requorum.operator.lease;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says whether this process may write, and begin rounds. It looks at the deadline each time that it
 * is asked, so a process that was frozen finds it closed before any other thread has run.
 *
 * <p>Once closed, it opens only after a renewal, and after all rounds that were under way have
 * ended. So no round writes after a gap in which another process may have led.
 *
 * <p>Safe for use by many threads.
 */
final class WriteGate {

  /** For how long rounds may keep the gate closed while this process has the Lease again. */
  static final Duration LONGEST_ROUND = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(WriteGate.class);
  private static final BooleanSupplier NO_LEASE = () -> false;

  private final LongSupplier nanoTime;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private Runnable beginAnew = () -> {};
  private BooleanSupplier leased = NO_LEASE;
  private OptionalLong heldUpSince = OptionalLong.empty();
  private boolean open;
  private boolean stopped;
  private boolean anotherMayHaveLed;
  private int rounds;
  private long stepDowns;

  WriteGate(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Sets what is run before the gate opens, if another process may have led. */
  synchronized void afterAnotherLeader(Runnable action) {
    beginAnew = action;
  }

  synchronized boolean isOpen() {
    if (!leased.getAsBoolean()) {
      stepDown("the Lease was not renewed in time");
    }
    return open;
  }

  /** Whether this process has the Lease, even if earlier rounds still keep the gate closed. */
  synchronized boolean hasLease() {
    return !stopped && leased.getAsBoolean();
  }

  synchronized long stepDowns() {
    return stepDowns;
  }

  /** Takes note of a renewal, which counts for as long as {@code inTime} says so. */
  synchronized void renewed(BooleanSupplier inTime) {
    boolean wasOpen = isOpen();
    leased = inTime;
    if (!wasOpen) {
      openUnlessHeldUp();
    }
  }

  /** Takes note that the Lease names another holder, or none. */
  synchronized void notOurs() {
    stepDown("the Lease was taken or deleted");
    leased = NO_LEASE;
    heldUpSince = OptionalLong.empty();
    anotherMayHaveLed = true;
  }

  /** Closes it for good. */
  synchronized void stop() {
    stopped = true;
    open = false;
  }

  /** Whether earlier rounds have kept it closed for {@link #LONGEST_ROUND}. */
  synchronized boolean isStuck() {
    return heldUpSince.stream()
        .anyMatch(since -> nanoTime.getAsLong() - since > LONGEST_ROUND.toNanos());
  }

  /** Runs the action at once if the gate is open, and otherwise when it opens. */
  synchronized void whenOpen(Runnable action) {
    if (isOpen()) {
      action.run();
    } else {
      waiting.add(action);
    }
  }

  /** Runs a round on this thread. Returns false without running it if the gate is closed. */
  boolean pass(Runnable round) {
    if (!enter()) {
      return false;
    }
    try {
      round.run();
      return true;
    } finally {
      leave();
    }
  }

  private synchronized boolean enter() {
    if (!isOpen()) {
      return false;
    }
    rounds++;
    return true;
  }

  private synchronized void leave() {
    rounds--;
    if (!isOpen()) {
      openUnlessHeldUp();
    }
  }

  private void stepDown(String why) {
    if (open) {
      open = false;
      stepDowns++;
      LOG.warn("stepping down, because {}. Nothing is written until this operator leads", why);
    }
  }

  private void openUnlessHeldUp() {
    if (rounds > 0) {
      if (hasLease() && heldUpSince.isEmpty()) {
        heldUpSince = OptionalLong.of(nanoTime.getAsLong());
      }
      return;
    }
    heldUpSince = OptionalLong.empty();
    if (hasLease()) {
      if (anotherMayHaveLed) {
        beginAnew.run();
        anotherMayHaveLed = false;
      }
      open = true;
      LOG.info("this operator leads");
      while (!waiting.isEmpty()) {
        waiting.remove().run();
      }
    }
  }
}
