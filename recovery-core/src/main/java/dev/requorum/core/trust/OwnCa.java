package dev.requorum.core.trust;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when an operator that is its own issuer creates a CA. One replacement ends before another
 * begins.
 *
 * @param mayChange false while the cluster is paused or its manifest is refused
 * @param exists whether there is a CA, or members use the certificates of one whose key is lost
 * @param replacing whether a {@link CaReplacement} is under way
 * @param createdAt of the CA that signs; empty if its key is lost
 * @param askedSince the owner wants no CA that is older than this
 * @param renewals when that CA is to be renewed. If its key is lost, when each certificate is
 */
public record OwnCa(
    Instant at,
    boolean mayChange,
    boolean exists,
    boolean replacing,
    Optional<Instant> createdAt,
    Optional<Instant> askedSince,
    List<Instant> renewals) {

  /** What the issuer does about its CA. */
  public enum Step {
    /** The cluster gets no certificates yet. */
    WAIT,
    CREATE_FIRST,
    /** Certificates are renewed, and a replacement takes no step. */
    HOLD,
    BEGIN_REPLACEMENT,
    /** Certificates are renewed, and a replacement takes its next step. */
    GO_ON
  }

  public OwnCa {
    renewals = List.copyOf(renewals);
  }

  public Step decide() {
    if (!exists) {
      return mayChange ? Step.CREATE_FIRST : Step.WAIT;
    }
    if (!mayChange) {
      return Step.HOLD;
    }
    return !replacing && isDue() ? Step.BEGIN_REPLACEMENT : Step.GO_ON;
  }

  private boolean isDue() {
    Instant created = createdAt.orElse(Instant.MIN);
    return Stream.concat(askedSince.filter(created::isBefore).stream(), renewals.stream())
        .anyMatch(due -> !at.isBefore(due));
  }
}
