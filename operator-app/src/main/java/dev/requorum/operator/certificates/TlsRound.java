package dev.requorum.operator.certificates;

import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.Ensured;
import dev.requorum.operator.spec.TlsAsked;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What an issuer knows during one look at the certificates of a cluster.
 *
 * @param domain the DNS domain in the names of the members
 * @param accepted whether the manifest is accepted
 * @param overlap how long clients have to read their files again, after each step of a replacement
 */
record TlsRound(
    KubernetesClient client,
    EtcdCluster cluster,
    TlsAsked asked,
    String domain,
    boolean accepted,
    Instant now,
    Duration overlap,
    Members members) {

  /** Tells what the members do with their certificates. */
  interface Members {

    /** Whether no member uses a certificate yet. */
    boolean servePlainText();

    /** Whether all members started with the CAs that have this {@link ClusterSecrets#trustId}. */
    boolean trust(String id);

    /** Whether all members present such a certificate, at both ports. */
    boolean present(Predicate<X509Certificate> wanted);
  }

  /**
   * What an issuer returns.
   *
   * @param operator the operator's own certificate
   * @param due times at which the issuer has something to do
   */
  record Result(CertificateState secured, Optional<TlsIdentity> operator, List<Instant> due) {
    static final Result NO_CERTIFICATES =
        new Result(CertificateState.only(new Ensured.Done()), Optional.empty(), List.of());
  }
}
