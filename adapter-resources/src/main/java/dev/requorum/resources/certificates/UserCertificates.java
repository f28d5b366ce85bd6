package dev.requorum.resources.certificates;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSet;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ShortHash;
import dev.requorum.resources.validation.TlsAsked.Issuer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x509.Extension;

/**
 * Issues the certificates of a cluster's users, during one round. They come from the CA that signs
 * for the cluster now. Methods throw {@link KubernetesClientException} if a request fails.
 */
public final class UserCertificates {

  /** The user of the operator's certificate. */
  public static final String OPERATOR = CertificateProfile.OPERATOR;

  private static final Duration SOON = Duration.ofSeconds(3);

  /**
   * A certificate, or why there is none yet.
   *
   * @param pair the former one as long as no other can be had
   * @param due when to ask again
   */
  public record Issued(Optional<TlsIdentity> pair, Instant due, Optional<String> trouble) {}

  private final TlsRound round;
  private final TlsIdentity operator;
  private final X509Certificate operatorCertificate;
  private final Supplier<Optional<KeyedCertificate>> signer;

  UserCertificates(TlsRound round, TlsIdentity operator) {
    this.round = round;
    this.operator = operator;
    this.operatorCertificate = X509.parse(operator.certificate()).get(0);
    this.signer =
        Suppliers.memoize(
            () ->
                new ClusterSecrets(round, List.of(CertificateUse.CA))
                    .keyed(CertificateUse.CA, ClusterSecrets.TLS));
  }

  /** The CAs by which clients verify the members. */
  public String trusted() {
    return operator.trusted();
  }

  /** Changes when the certificates of users, or their CAs, have to. */
  public String version() {
    return ca() + " " + round.asked().validity() + " " + ShortHash.of(trusted());
  }

  /**
   * The users that the operator is to etcd. Without a CA, it has the certificate of the members.
   */
  public Set<String> operators() {
    return ImmutableSet.<String>builder()
        .add(OPERATOR)
        .addAll(X509.commonName(operatorCertificate).stream().toList())
        .build();
  }

  /** Whether cert-manager issues them. It keeps their keys in the namespace of the cluster. */
  public boolean areOfIssuer() {
    return round.asked().issuer().isPresent();
  }

  /** The user of {@code <name>-client-tls}, and of etcdctl in a member's pod. */
  public String shared() {
    return round.asked().commonName();
  }

  /** Returns the certificate that the user has if it is still good, and otherwise a new one. */
  public Issued issue(String user, Optional<TlsIdentity> has) {
    CertificateProfile profile = CertificateProfile.ofUser(user, ca(), round.asked().validity());
    Optional<X509Certificate> good =
        has.flatMap(KeyedCertificate::parse)
            .map(KeyedCertificate::certificate)
            .filter(one -> profile.isMetBy(one, round.now()));
    if (good.isPresent()) {
      return new Issued(has, profile.due(good.get()), Optional.empty());
    }
    return round.asked().issuer().isPresent()
        ? byCertManager(user, profile, has)
        : byOwnCa(profile, has);
  }

  private Issued byOwnCa(CertificateProfile profile, Optional<TlsIdentity> has) {
    return signer
        .get()
        .map(ca -> ca.issue(profile, round.now()))
        .map(
            made ->
                new Issued(
                    Optional.of(made.pem()), profile.due(made.certificate()), Optional.empty()))
        .orElseGet(
            () ->
                waiting(
                    has,
                    "The operator has no CA of this cluster. Its owner gets one with the annotation "
                        + EtcdCluster.ROTATE_CA,
                    Duration.ofMinutes(1)));
  }

  private Issued byCertManager(String user, CertificateProfile profile, Optional<TlsIdentity> has) {
    CertManagerObjects objects = new CertManagerObjects(round);
    Optional<Issuer> issuer =
        objects
            .find("Certificate", CertificateUse.CLIENT.secret(round.cluster()))
            .map(
                shared ->
                    new Issuer(
                        shared.get("spec", "issuerRef", "kind"),
                        shared.get("spec", "issuerRef", "name")));
    Optional<TlsIdentity> issued =
        issuer
            .map(one -> objects.write(certificateOf(user), profile, one))
            .filter(CertManagerObjects::isSettled)
            .flatMap(this::issuedFor)
            .filter(one -> X509.parse(trusted()).containsAll(X509.parse(one.trusted())));
    return issued
        .flatMap(KeyedCertificate::parse)
        .map(
            one ->
                new Issued(
                    issued,
                    Comparators.max(profile.due(one.certificate()), round.now()).plus(SOON),
                    Optional.empty()))
        .orElseGet(
            () ->
                waiting(
                    has,
                    "cert-manager has not issued Certificate %s/%s from a CA that the members trust yet"
                        .formatted(round.cluster().namespace(), certificateOf(user)),
                    SOON));
  }

  /** Reads its Secret, and makes Kubernetes delete that together with the Certificate. */
  private Optional<TlsIdentity> issuedFor(GenericKubernetesResource certificate) {
    Optional<Secret> secret = round.api().find(Secret.class, certificate.getMetadata().getName());
    secret
        .filter(found -> found.getMetadata().getOwnerReferences().isEmpty())
        .ifPresent(
            found -> {
              var owner =
                  new OwnerReference(
                      certificate.getApiVersion(),
                      null,
                      null,
                      certificate.getKind(),
                      certificate.getMetadata().getName(),
                      certificate.getMetadata().getUid());
              new JsonPatch()
                  .set("/metadata/ownerReferences", List.of(owner))
                  .applyTo(round.client(), found);
            });
    return secret.map(found -> ClusterSecrets.read(found, ClusterSecrets.TLS));
  }

  /** Ends the renewals for a user that was removed. */
  public void forget(String user) {
    if (round.asked().issuer().isPresent()) {
      new CertManagerObjects(round).delete(certificateOf(user));
    }
  }

  private Issued waiting(Optional<TlsIdentity> has, String why, Duration time) {
    return new Issued(has, round.now().plus(time), Optional.of(why));
  }

  private String certificateOf(String user) {
    return round.cluster().name() + "-user-" + ShortHash.of(user);
  }

  /** Names the CA that signs now: it has signed the operator's certificate. */
  private String ca() {
    return ShortHash.of(
        operatorCertificate.getIssuerX500Principal()
            + Arrays.toString(
                operatorCertificate.getExtensionValue(Extension.authorityKeyIdentifier.getId())));
  }
}
