package dev.requorum.core.engine;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.ports.record.RecoveryRecord;

/**
 * Observes the stages of a turn, for logs, metrics, and tests that interrupt it. Runs on the turn's
 * thread. An exception ends the turn at that point.
 */
public interface TurnListener {

  /** Called after the decision, before anything is stored or done. */
  default void decided(Observation observation, RecoveryRecord before, Decision decision) {}

  /** Called once {@code decision.next()} is stored, even if unchanged, and before the action. */
  default void recorded(Observation observation, RecoveryRecord before, Decision decision) {}

  /** Called after the action succeeded, was refused or failed, before any announcement. */
  default void acted(Observation observation, RecoveryRecord before, Decision decision) {}

  static TurnListener none() {
    return new TurnListener() {};
  }
}
