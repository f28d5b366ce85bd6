package dev.requorum.ports.record;

import dev.requorum.ports.Reason;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of an incident. Decisions depend on the phase. The other fields are for reporting,
 * and for timing waits.
 *
 * @param step the step of the rebuild; present in {@link Phase#REBUILDING} and in no other phase
 * @param since when the phase or step was entered, or a wait for a refused restore pod began or
 *     ended
 * @param reason what is done, or waited for
 * @param message the reason as a sentence
 */
public record Progress(
    Phase phase, Optional<Step> step, Instant since, Reason reason, String message) {

  public Progress {
    if (step.isPresent() != (phase == Phase.REBUILDING)) {
      throw new IllegalArgumentException("a step goes with Rebuilding, and only with it");
    }
  }
}
