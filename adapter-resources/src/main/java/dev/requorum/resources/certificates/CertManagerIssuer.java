package dev.requorum.resources.certificates;

import dev.requorum.core.trust.CaReplacement;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.Reason;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.objects.ShortHash;
import dev.requorum.resources.validation.TlsAsked.Issuer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Has cert-manager issue the certificates of a cluster. cert-manager writes to Secrets of its own,
 * and this class copies them, because etcd cannot take a new certificate and a new CA at once.
 */
final class CertManagerIssuer {

  private static final List<CertificateUse> USES =
      List.of(
          CertificateUse.SERVER,
          CertificateUse.PEER,
          CertificateUse.CLIENT,
          CertificateUse.OPERATOR);

  /** cert-manager issues a certificate within this time. */
  private static final Duration SOON = Duration.ofSeconds(10);

  private final TlsRound round;
  private final ClusterSecrets secrets;
  private final CertManagerObjects objects;
  private final List<Instant> due = new ArrayList<>();
  private boolean ownCa;

  CertManagerIssuer(TlsRound round) {
    this.round = round;
    this.secrets = new ClusterSecrets(round, USES);
    this.objects = new CertManagerObjects(round);
  }

  /** Asks cert-manager for what is missing, and hands out what it issued. */
  TlsRound.Result issue(Issuer named) {
    if (secrets.isEmpty() && !round.accepted()) {
      return round.withoutCertificates(secrets);
    }
    Map<CertificateUse, TlsIdentity> issued = new EnumMap<>(CertificateUse.class);
    List<GenericKubernetesResource> pending = new ArrayList<>();
    try {
      Optional<GenericKubernetesResource> live = objects.find(named.kind(), named.name());
      if (live.isEmpty()) {
        return keep(notIssued(missing(named)));
      }
      ownCa = live.get().get("spec", "selfSigned") != null;
      boolean formerCa = ownCa && isFormerCa();
      Issuer issuer = ownCa ? ownIssuer(named, formerCa) : named;
      Optional<String> serial = rotation().filter(any -> ownCa && !formerCa);
      if (formerCa) {
        due.add(round.now().plus(SOON));
      }
      for (CertificateUse use : USES) {
        secrets.issued(use).ifPresent(found -> issued.put(use, found));
        GenericKubernetesResource certificate = objects.write(use, issuer, serial, true);
        if (!issued.containsKey(use) || !CertManagerObjects.isSettled(certificate)) {
          pending.add(certificate);
          due.add(round.now().plus(SOON));
        }
      }
    } catch (KubernetesClientException e) {
      if (e.getCode() / 100 != 4
          || e.getCode() == HttpURLConnection.HTTP_CONFLICT
          || ApiFailure.isTooBusy(e)) {
        throw e;
      }
      return keep(
          notIssued(
              "cert-manager cannot be asked for certificates: %s. If a right is missing, grant it as docs/security.md says"
                  .formatted(ApiFailure.inWords(e))));
    }
    return issued.size() < USES.size() ? keep(waitingFor(pending.get(0))) : handOut(issued);
  }

  /** Members cannot trust certificates that sign themselves, so such an issuer signs only a CA. */
  private Issuer ownIssuer(Issuer selfSigned, boolean isFormer) {
    // a CA keeps its key, so that what it signed stays valid, unless that is to end
    objects.write(CertificateUse.CA, selfSigned, rotation(), isFormer);
    return objects.ownIssuer();
  }

  /** Also checks and sets the owner of its Secret. */
  private boolean isFormerCa() {
    return secrets
        .issued(CertificateUse.CA)
        .filter(ca -> round.isFormer(X509.parse(ca.certificate())))
        .isPresent();
  }

  /**
   * cert-manager issues a certificate again only if it is to say something else. So the CA names
   * the last rotation of the secrets, and the other certificates do when that CA is there.
   */
  private Optional<String> rotation() {
    return round.cluster().rotation().map(last -> ShortHash.of(last.askedAt().toString()));
  }

  /**
   * Copies what the replacement of the CA allows by now. That goes on while the manifest is
   * refused: nobody renews the certificates of the former CA.
   *
   * @param issued the newest certificates, each with its CA
   */
  TlsRound.Result handOut(Map<CertificateUse, TlsIdentity> issued) {
    Set<X509Certificate> certificates =
        X509.parse(issued.values().stream().map(TlsIdentity::certificate));
    CaReplacement<X509Certificate> state =
        round.advance(replacement(issued), secrets, certificates::contains);
    secrets.noteStep(state.since());
    issued.forEach(
        (use, newest) -> {
          TlsIdentity allowed = state.newestInUse() ? newest : secrets.identity(use).orElse(newest);
          secrets.handOut(use, allowed, state.trusted());
        });
    secrets.certificates().values().stream()
        .map(one -> X509.renewal(one).plus(SOON))
        .filter(round.now()::isBefore)
        .forEach(due::add);
    String progress = "";
    if (state.isUnderWay()) {
      due.add(state.nextStep(round.overlap()));
      progress =
          "The issuer has another CA. Members restart to trust it, and again without the former.";
    }
    return result(secrets.handedOut(state.trusted(), progress));
  }

  private CaReplacement<X509Certificate> replacement(Map<CertificateUse, TlsIdentity> issued) {
    return CaReplacement.passingOn(
        issued.values().stream().map(one -> X509.parse(Stream.of(one.trusted()))).toList(),
        issued.entrySet().stream().allMatch(one -> isRenewal(one.getKey(), one.getValue())),
        secrets.trusted(List.of(CertificateUse.PEER, CertificateUse.CLIENT)),
        secrets.lastStep());
  }

  /** Whether the certificate in use is this one, or leads to its CA in the same way. */
  private boolean isRenewal(CertificateUse use, TlsIdentity issued) {
    X509Certificate inUse = secrets.certificates().get(use);
    List<X509Certificate> chain = X509.parse(issued.certificate() + "\n" + issued.trusted());
    if (inUse == null || chain.contains(inUse)) {
      return inUse != null;
    }
    // A CA can keep its key, and still get another name or another root.
    return chain.stream()
            .map(Set::of)
            .anyMatch(ca -> X509.signed(ca, inUse) && X509.signed(ca, chain.get(0)))
        && inUse.getIssuerX500Principal().equals(chain.get(0).getIssuerX500Principal())
        && intermediates(secrets.identity(use).orElseThrow()).equals(intermediates(issued));
  }

  private static List<X509Certificate> intermediates(TlsIdentity identity) {
    return X509.parse(identity.certificate()).stream().skip(1).toList();
  }

  /** A cluster that has its certificates keeps them while cert-manager issues none. */
  private TlsRound.Result keep(Ensured otherwise) {
    due.add(round.now().plus(SOON));
    Ensured ensured =
        CertificateUse.MOUNTED.stream().allMatch(secrets::has) ? new Ensured.Done() : otherwise;
    return result(secrets.report(ensured, secrets.storedTrustId(), ""));
  }

  private TlsRound.Result result(CertificateState state) {
    return new TlsRound.Result(
        state,
        secrets.identity(CertificateUse.OPERATOR).or(() -> secrets.identity(CertificateUse.CLIENT)),
        due,
        secrets,
        ownCa);
  }

  private String missing(Issuer issuer) {
    return round.client().hasApiGroup(CertManagerObjects.GROUP, true)
        ? "spec.tls.providerCfg.certManagerCfg names %s %s, which does not exist. Create it, or name another one"
            .formatted(issuer.kind(), issuer.name())
        : "spec.tls.provider is cert-manager, which is not installed. Install it as https://cert-manager.io says";
  }

  private Ensured waitingFor(GenericKubernetesResource certificate) {
    Instant created = Instant.parse(certificate.getMetadata().getCreationTimestamp());
    return Duration.between(created, round.now()).abs().compareTo(SOON) < 0
        ? new Ensured.Overtaken()
        : notIssued(
            "cert-manager has not issued Certificate %s yet. kubectl describe certificaterequests -n %s says why"
                .formatted(certificate.getMetadata().getName(), round.cluster().namespace()));
  }

  private static Ensured notIssued(String why) {
    return new Refusal(Reason.CERTIFICATE_NOT_ISSUED, why);
  }
}
