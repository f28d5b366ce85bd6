package dev.requorum.ports.etcd;

import java.net.URI;
import java.util.Optional;

/** Sees which certificates members use. */
public interface ServedCertificates {

  /**
   * Returns the certificate that a member presents to a new connection, as PEM. It never throws,
   * and waits for seconds at most.
   *
   * @param url one of the endpoint's
   * @return empty if it serves in plain text, or cannot be reached
   */
  Optional<String> certificate(MemberEndpoint member, URI url);
}
