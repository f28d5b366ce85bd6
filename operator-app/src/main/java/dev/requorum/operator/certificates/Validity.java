package dev.requorum.operator.certificates;

import static dev.requorum.operator.status.Finding.Type.CERTIFICATES_VALID;

import dev.requorum.operator.status.Finding;
import dev.requorum.ports.Reason;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The condition {@code CertificatesValid}, and when the first certificate ends, if that is known.
 */
public record Validity(Finding finding, Optional<Instant> end) {

  static Validity unknown() {
    String why = "The Secrets with the certificates cannot be read.";
    Finding finding = CERTIFICATES_VALID.is(Finding.Truth.UNKNOWN, Reason.EVIDENCE_INCOMPLETE, why);
    return new Validity(finding, Optional.empty());
  }

  /** A certificate is ending when half of the time for its renewal has passed. */
  static Validity of(String secret, X509Certificate certificate, Instant now, String progress) {
    Instant end = certificate.getNotAfter().toInstant();
    Instant late = end.minus(Duration.between(Profile.renewal(certificate), end).dividedBy(2));
    Reason reason = Reason.CERTIFICATES_VALID;
    String words = "All certificates are valid until %2$s or longer.";
    if (!now.isBefore(end)) {
      reason = Reason.CERTIFICATE_EXPIRED;
      words =
          "The certificate in Secret %s expired at %s. Members that lose their connections cannot connect again, so the cluster may have no quorum. No data is lost.";
    } else if (!now.isBefore(late)) {
      reason = Reason.CERTIFICATE_ENDING;
      words = "The certificate in Secret %s ends at %s and was not renewed.";
    }
    String message = (words.formatted(secret, end) + " " + progress).strip();
    return new Validity(
        CERTIFICATES_VALID.is(now.isBefore(end), reason, message), Optional.of(end));
  }
}
