package dev.requorum.operator.spec;

import dev.requorum.operator.api.EtcdCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What {@code spec.tls} asks for, even if a part of it is refused. A refused field counts as not
 * given, so that a mistake lets no certificate of a running cluster expire.
 *
 * @param dnsNames of the members, besides their own
 * @param ipAddresses of the members
 * @param validity of each certificate
 * @param newCaSince the CA is to be replaced if it is older; empty if nobody asked for it
 * @param caBundleSecret the Secret with more CAs whose clients are accepted
 * @param issuer who signs the certificates; empty for a CA of the cluster's own
 * @param refusal the first field that is refused, and what is valid; empty if there is none
 */
public record TlsAsked(
    String commonName,
    List<String> organizations,
    List<String> dnsNames,
    List<String> ipAddresses,
    Duration validity,
    Optional<Instant> newCaSince,
    Optional<String> caBundleSecret,
    Optional<IssuerAsked> issuer,
    Optional<String> refusal) {

  /** Reads it from a manifest; empty if the cluster is to serve in plain text. */
  public static Optional<TlsAsked> by(EtcdCluster cluster) {
    return Optional.ofNullable(cluster.getSpec())
        .map(spec -> spec.tls)
        .map(tls -> new TlsSpecReader(tls).read(cluster));
  }
}
