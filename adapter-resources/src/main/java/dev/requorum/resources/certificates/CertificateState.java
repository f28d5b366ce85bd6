package dev.requorum.resources.certificates;

import static dev.requorum.resources.status.Finding.Type.CERTIFICATES_VALID;

import dev.requorum.core.access.Authorities;
import dev.requorum.ports.Reason;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.status.Finding;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What became of a cluster's certificates.
 *
 * @param result {@link Ensured.Done} if the members have what they need to start
 * @param trust identifies the CAs that the members trust; empty if they serve in plain text, or
 *     another operator made their certificates
 * @param condition {@code CertificatesValid}; empty if there are no certificates
 * @param end when the first certificate ends, if that is known
 * @param cas empty if they are not known
 * @param peerName see {@link PeerName}
 */
public record CertificateState(
    Ensured result,
    Optional<String> trust,
    Optional<Finding> condition,
    Optional<Instant> end,
    Optional<Authorities> cas,
    Optional<String> peerName) {

  static CertificateState only(Ensured result) {
    return new CertificateState(
        result,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  static CertificateState unread(Ensured result) {
    String why = "The Secrets with the certificates cannot be read.";
    Finding unknown = CERTIFICATES_VALID.is(Finding.Truth.UNKNOWN, Reason.EVIDENCE_INCOMPLETE, why);
    return new CertificateState(
        result,
        Optional.empty(),
        Optional.of(unknown),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  static CertificateState deleted() {
    String why =
        "The Secrets with the certificates were deleted, so no member can start. The operator makes new ones when the cluster is not paused and its manifest is accepted.";
    return only(new Ensured.Done())
        .saying(CERTIFICATES_VALID.is(false, Reason.CERTIFICATE_NOT_ISSUED, why));
  }

  CertificateState admitting(Optional<Authorities> known, Optional<String> name) {
    return new CertificateState(result, trust, condition, end, known, name);
  }

  CertificateState saying(Finding instead) {
    return new CertificateState(result, trust, Optional.of(instead), end, cas, peerName);
  }

  /** A certificate is ending when half of the time for its renewal has passed. */
  static Finding validity(String secret, X509Certificate first, Instant now, String progress) {
    Instant end = first.getNotAfter().toInstant();
    Instant late = end.minus(Duration.between(X509.renewal(first), end).dividedBy(2));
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
    return CERTIFICATES_VALID.is(now.isBefore(end), reason, message);
  }
}
