package dev.requorum.core.database;

import dev.requorum.ports.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What one process remembers of a cluster's upkeep. It only sets the pace, so it need not be
 * stored: another process continues from what the members report.
 *
 * @param ended when the defragmentation of each member was last seen to end
 * @param failure why the last step failed
 * @param notBefore until when nothing begins after that failure
 */
public record UpkeepRecord(
    Map<String, Instant> ended, Optional<String> failure, Instant notBefore) {

  private static final Duration AFTER_FAILURE = Duration.ofMinutes(10);
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(30);

  public UpkeepRecord {
    ended = Map.copyOf(ended);
  }

  public static UpkeepRecord empty() {
    return new UpkeepRecord(Map.of(), Optional.empty(), Instant.MIN);
  }

  /** Why no space can be freed now; empty if nothing failed lately. */
  public Optional<String> trouble(Instant now) {
    return failure.filter(any -> !now.isAfter(notBefore));
  }

  /** The record after a step has ended. */
  public UpkeepRecord after(UpkeepStep step, Outcome outcome, Instant now) {
    Map<String, Instant> next = new HashMap<>(ended);
    step.tried().ifPresent(member -> next.put(member, now));
    Optional<String> why =
        outcome instanceof Outcome.Refused refused
            ? Optional.of(step.words() + " failed: " + refused.why())
            : Optional.empty();
    return new UpkeepRecord(
        next, why, now.plus(step.tried().isPresent() ? AFTER_FAILURE : AFTER_REFUSAL));
  }
}
