package dev.requorum.core.restore;

import dev.requorum.ports.Worded;
import dev.requorum.ports.restore.RestorePoint;
import java.util.Optional;

/**
 * The state of a request. It is stored before its check is started or discarded.
 *
 * @param point to be stored, and to be named in {@link dev.requorum.ports.RecoveryWish#restores}
 *     until the phase is final
 * @param plan what a human approves
 * @param incident the id of the incident in which it is carried out
 * @param needsCheck whether a check of this request is to exist. If not, one that exists is
 *     discarded
 */
public record RestoreAnswer(
    Phase phase,
    String message,
    Optional<RestorePoint> point,
    Optional<Plan> plan,
    Optional<String> incident,
    boolean needsCheck) {

  /** The last two are final. */
  public enum Phase implements Worded {
    PENDING,
    CHECKING,
    AWAITING_APPROVAL,
    RUNNING,
    SUCCEEDED,
    FAILED
  }

  /**
   * @param discardsAtLeast how many revisions were written after the point, so far
   */
  public record Plan(String hash, long discardsAtLeast) {}
}
