package dev.requorum.resources.certificates;

import dev.requorum.core.trust.CaEngine;
import dev.requorum.core.trust.CaReplacement;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.EtcdStatefulSet;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.validation.TlsAsked;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What an issuer knows during one look at the certificates of a cluster.
 *
 * @param domain the DNS domain in the names of the members
 * @param accepted whether the manifest is accepted
 */
record TlsRound(
    ClusterApi api, TlsAsked asked, String domain, boolean accepted, Instant now, CaEngine engine) {

  /**
   * What an issuer returns.
   *
   * @param operator the operator's own certificate
   * @param due times at which the issuer has something to do
   * @param secrets as they are now
   * @param ownCa whether the CA is the cluster's alone
   */
  record Result(
      CertificateState state,
      Optional<TlsIdentity> operator,
      List<Instant> due,
      ClusterSecrets secrets,
      boolean ownCa) {}

  /** For a cluster that has no Secrets, and gets none while it is paused or refused. */
  Result withoutCertificates(ClusterSecrets secrets) {
    CertificateState state =
        namedTrust().isPresent()
            ? CertificateState.deleted()
            : CertificateState.only(new Ensured.Done());
    return new Result(state, Optional.empty(), List.of(), secrets, true);
  }

  KubernetesClient client() {
    return api.server().client();
  }

  EtcdCluster cluster() {
    return api.cluster();
  }

  /** How long clients have to read their files again, after each step of a replacement. */
  Duration overlap() {
    return engine.overlap();
  }

  /** Whether no member uses a certificate yet. */
  boolean servesPlainText() {
    return api.statefulSet()
        .filter(live -> StatefulSets.view(live).serving() == Serving.PLAIN_TEXT)
        .isPresent();
  }

  /**
   * Returns the state of a replacement after the step that is due.
   *
   * @param isNew whether a certificate comes from the newest CAs
   */
  CaReplacement<X509Certificate> advance(
      CaReplacement<X509Certificate> state,
      ClusterSecrets secrets,
      Predicate<X509Certificate> isNew) {
    return engine.advance(
        state,
        now,
        cas -> namedTrust().equals(Optional.of(secrets.trustId(cas))),
        pem -> X509.parse(pem).stream().anyMatch(isNew));
  }

  /** Whether a rotation of the secrets has to replace one of these CAs. */
  boolean isFormer(Collection<X509Certificate> cas) {
    return cluster().rotation().filter(rotation -> rotation.isFormer(X509.keys(cas))).isPresent();
  }

  /** Whether the cluster has a StatefulSet of its own. */
  boolean hasMembers() {
    return api.statefulSet().filter(live -> Ownership.isOwned(cluster(), live)).isPresent();
  }

  /**
   * Identifies the CAs that the members were told to trust; empty if this operator gave them none.
   */
  Optional<String> namedTrust() {
    return api.statefulSet().flatMap(live -> StatefulSets.annotation(live, EtcdStatefulSet.TRUST));
  }
}
