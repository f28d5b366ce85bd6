package dev.requorum.ports.backup;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * What a backup found when it replayed the log onto a former backup.
 *
 * @param after the revision of the former backup
 * @param at nothing that was written later is in the new backup
 * @param why empty if the log is proven
 */
public record LogProof(Result result, long after, Instant at, Optional<String> why) {
  public LogProof {
    Objects.requireNonNull(result, "result");
    Objects.requireNonNull(at, "at");
  }

  public enum Result {
    /** The former backup and the log have the data of the new backup. */
    PROVEN,
    /** The proof could not be finished. Nothing is known to be wrong. */
    NOT_PROVEN,
    /** A part of the former backup or of the log is missing, damaged or wrong. */
    BROKEN
  }
}
