package dev.requorum.core.restore;

import dev.requorum.ports.keys.KeyPlan;
import java.util.Optional;

/**
 * The state of a request for keys. It is stored before a pod is told to write, or is discarded.
 *
 * @param hash with which a human approves the plan; empty once that is done
 */
public record KeyRestoreAnswer(
    RestoreAnswer.Phase phase,
    String message,
    KeyRestoreRecord record,
    Optional<KeyPlan> plan,
    Optional<String> hash,
    Act act) {

  /** What is done with its pod. */
  public enum Act {
    NONE,
    START,
    LET_WRITE,
    DISCARD,
    /** Discards it, and its login. */
    CLEAN_UP
  }
}
