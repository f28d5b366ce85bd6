package dev.requorum.operator.certificates;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Until when the certificates of a cluster are valid. {@code end} is empty if that is unknown. */
public record Validity(State state, Optional<Instant> end, String message) {

  /** Whether a human has to look at a certificate. */
  public enum State {
    VALID,
    ENDING,
    EXPIRED,
    UNKNOWN
  }

  static final Validity UNKNOWN =
      new Validity(
          State.UNKNOWN, Optional.empty(), "The Secrets with the certificates cannot be read.");

  /** A certificate is ending when half of the time for its renewal has passed. */
  static Validity of(String secret, X509Certificate certificate, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    Instant late = end.minus(Duration.between(Profile.renewal(certificate), end).dividedBy(2));
    if (now.isBefore(late)) {
      return new Validity(
          State.VALID,
          Optional.of(end),
          "All certificates are valid until %s or longer.".formatted(end));
    }
    return now.isBefore(end)
        ? new Validity(
            State.ENDING,
            Optional.of(end),
            "The certificate in Secret %s ends at %s and was not renewed.".formatted(secret, end))
        : new Validity(
            State.EXPIRED,
            Optional.of(end),
            "The certificate in Secret %s expired at %s. Members that lose their connections cannot connect again, so the cluster may have no quorum. No data is lost."
                .formatted(secret, end));
  }

  /** The same with one more sentence. */
  public Validity saying(String more) {
    return new Validity(state, end, message + " " + more);
  }
}
