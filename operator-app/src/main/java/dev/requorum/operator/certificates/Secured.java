package dev.requorum.operator.certificates;

import dev.requorum.operator.objects.Ensured;
import dev.requorum.operator.status.Finding;
import java.util.Optional;

/**
 * What became of a cluster's certificates.
 *
 * @param result {@link Ensured.Done} if the members have what they need to start
 * @param trust identifies the CAs that the members trust; empty if they serve in plain text, or
 *     another operator made their certificates
 * @param validity empty if there are no certificates
 */
public record Secured(Ensured result, Optional<String> trust, Optional<Validity> validity) {

  /** The condition {@code CertificatesValid}; empty if there are no certificates. */
  public Optional<Finding> condition() {
    return validity.map(Validity::finding);
  }

  static Secured only(Ensured result) {
    return new Secured(result, Optional.empty(), Optional.empty());
  }
}
