package dev.requorum.ports.etcd;

import dev.requorum.ports.ClusterRef;
import java.net.URI;
import java.util.Optional;

/**
 * The addresses of one member.
 *
 * @param name the member's name, also its pod's
 * @param clientUrl a URL with a literal address if possible: the JVM caches a failed DNS look-up
 *     for 10 s
 * @param peerUrl where it listens for other members; empty to skip that port
 * @param cluster whose certificates and tokens are used; empty for a member that needs neither
 */
public record MemberEndpoint(
    String name, URI clientUrl, Optional<URI> peerUrl, Optional<ClusterRef> cluster) {

  /** Creates an endpoint with only a client URL. */
  public MemberEndpoint(String name, URI clientUrl) {
    this(name, clientUrl, Optional.empty());
  }

  /** Creates an endpoint without TLS. */
  public MemberEndpoint(String name, URI clientUrl, Optional<URI> peerUrl) {
    this(name, clientUrl, peerUrl, Optional.empty());
  }
}
