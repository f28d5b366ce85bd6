package dev.requorum.ports.kubernetes;

import java.util.Optional;

/**
 * The pod that restores a survivor's database, as the API server knows it. It runs once and is
 * never restarted.
 *
 * @param directory what it restores into
 * @param node its node; empty until it is scheduled
 * @param detail why it does not run or how it failed, in its own or Kubernetes' words; or empty
 */
public record RestoreView(
    String pod,
    String uid,
    String directory,
    State state,
    Optional<String> node,
    boolean terminating,
    String detail) {

  public enum State {
    /** It has not ended. The detail says whether it runs. */
    UNDER_WAY,
    /**
     * It cannot start because its image is unavailable; the detail says why. It starts by itself
     * once that is fixed.
     */
    STALLED,
    /** The directory is complete. */
    SUCCEEDED,
    /** It failed: the directory is missing or incomplete, and unusable. */
    FAILED
  }
}
