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
 * @param trustedCas how many CAs the members are told to trust
 * @param hasNext whether the next CA is stored, and does not sign yet
 * @param createdAt of the CA that signs; empty if its key is lost
 * @param askedSince the owner wants no CA that is older than this
 * @param renewals when that CA is to be renewed. If its key is lost, when each certificate is
 */
public record OwnCa(
    Instant at,
    boolean mayChange,
    Stored stored,
    int trustedCas,
    boolean hasNext,
    Optional<Instant> createdAt,
    Optional<Instant> askedSince,
    List<Instant> renewals) {

  /**
   * What the cluster has in its Secrets.
   *
   * @param ca whether there is a Secret for the CA, even one without a key
   * @param others whether there is any Secret for certificates
   * @param unused whether these come from an unknown CA, and no member uses a certificate yet
   */
  public record Stored(boolean ca, boolean others, boolean unused) {

    /** Whether there is a CA, or members use the certificates of one whose key is lost. */
    public boolean hasCa() {
      return ca || (others && !unused);
    }

    /**
     * Whether a certificate may be replaced without the steps of a {@link CaReplacement}. Members
     * that use one of a CA that is not trusted would not accept a new one.
     */
    public boolean mayReplace(boolean ofTrustedCa) {
      return ofTrustedCa || unused;
    }
  }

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
    if (!stored.hasCa()) {
      return mayChange ? Step.CREATE_FIRST : Step.WAIT;
    }
    if (!mayChange) {
      return Step.HOLD;
    }
    return !isBeingReplaced() && isDue() ? Step.BEGIN_REPLACEMENT : Step.GO_ON;
  }

  /** Without the key of a CA, several trusted ones are what somebody else left. */
  private boolean isBeingReplaced() {
    return hasNext || (createdAt.isPresent() && trustedCas > 1);
  }

  private boolean isDue() {
    Instant created = createdAt.orElse(Instant.MIN);
    return Stream.concat(askedSince.filter(created::isBefore).stream(), renewals.stream())
        .anyMatch(due -> !at.isBefore(due));
  }
}
