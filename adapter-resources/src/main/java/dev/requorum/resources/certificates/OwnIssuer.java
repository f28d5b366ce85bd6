package dev.requorum.resources.certificates;

import dev.requorum.core.trust.CaReplacement;
import dev.requorum.core.trust.OwnCa;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.resources.objects.Ensured;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Signs the certificates of a cluster with a CA of its own, for {@code provider: auto}.
 * Certificates that etcd-operator made count as those of a CA whose key is lost.
 *
 * <p>Deleting the Secret of the CA counts as asking for a new CA.
 */
final class OwnIssuer {

  /** In the Secret of the CA, during the first step of a replacement. */
  private static final String NEXT = "next";

  private final TlsRound round;
  private final ClusterSecrets secrets;
  private final List<X509Certificate> inUse;
  private final List<Instant> due = new ArrayList<>();
  private Optional<KeyedCertificate> signer;

  /**
   * @param formerCa the Secret of the CA as this process saw it last. It is put back if it was
   *     deleted, so that no connection fails while the CA is replaced
   */
  OwnIssuer(TlsRound round, Optional<Secret> formerCa) {
    this.round = round;
    this.secrets =
        new ClusterSecrets(
            round,
            List.of(
                CertificateUse.CA,
                CertificateUse.SERVER,
                CertificateUse.PEER,
                CertificateUse.CLIENT));
    this.inUse = List.copyOf(secrets.certificates().values());
    formerCa
        .filter(former -> !secrets.has(CertificateUse.CA) && hasSigned(former))
        .ifPresent(secrets::putBackCa);
    this.signer = secrets.keyed(CertificateUse.CA, ClusterSecrets.TLS);
  }

  private boolean hasSigned(Secret ca) {
    var cas = Set.copyOf(X509.parse(ClusterSecrets.read(ca, ClusterSecrets.TLS).trusted()));
    return inUse.stream().allMatch(one -> X509.signed(cas, one));
  }

  /**
   * Writes the Secrets that are missing or due.
   *
   * @param operator the operator's certificate until now, which is only in memory
   */
  TlsRound.Result issue(Optional<TlsIdentity> operator) {
    OwnCa.Stored stored = stored();
    Set<X509Certificate> trusted =
        stored.hasCa() && !stored.ca()
            ? secrets.trustedWithoutCa()
            : secrets.trusted(List.of(CertificateUse.CA));
    Optional<KeyedCertificate> next = secrets.keyed(CertificateUse.CA, NEXT);
    OwnCa.Step step = view(stored, trusted, next).decide();
    if (step == OwnCa.Step.WAIT) {
      return round.withoutCertificates(secrets);
    } else if (step == OwnCa.Step.CREATE_FIRST) {
      signer = Optional.of(newCa());
    } else if (step == OwnCa.Step.BEGIN_REPLACEMENT) {
      next = Optional.of(newCa());
    }
    if (signer.isEmpty() && next.isEmpty()) {
      CertificateState asTheyAre = secrets.report(new Ensured.Done(), Optional.empty(), "");
      return new TlsRound.Result(asTheyAre, operator(operator, trusted), List.of(), secrets, true);
    }
    CaReplacement<X509Certificate> state = advance(trusted, next, step);
    for (CertificateUse use : CertificateUse.MOUNTED) {
      X509Certificate has = secrets.certificates().get(use);
      if (has == null || stored.mayReplace(X509.signed(state.trusted(), has))) {
        renewed(use, secrets.identity(use))
            .ifPresent(one -> secrets.handOut(use, one, state.trusted()));
      }
    }
    CertificateState handedOut = secrets.handedOut(state.trusted(), progress(state));
    return new TlsRound.Result(handedOut, operator(operator, state.trusted()), due, secrets, true);
  }

  private KeyedCertificate newCa() {
    return KeyedCertificate.newCa(round.cluster().name(), round.now());
  }

  private OwnCa.Stored stored() {
    Set<X509Certificate> known = secrets.trusted(List.of(CertificateUse.CA));
    return new OwnCa.Stored(
        secrets.has(CertificateUse.CA),
        CertificateUse.MOUNTED.stream().anyMatch(secrets::has),
        !inUse.stream().allMatch(one -> X509.signed(known, one)) && round.servesPlainText());
  }

  private OwnCa view(
      OwnCa.Stored stored, Set<X509Certificate> trusted, Optional<KeyedCertificate> next) {
    Optional<X509Certificate> ca = signer.map(KeyedCertificate::certificate);
    return new OwnCa(
        round.now(),
        round.accepted(),
        stored,
        trusted.size(),
        next.isPresent(),
        ca.map(KeyedCertificate::created),
        Stream.of(
                round.asked().newCaSince(),
                caDeletedAt(),
                Optional.of(round.now()).filter(any -> round.isFormer(trusted)))
            .flatMap(Optional::stream)
            .filter(at -> !at.isAfter(round.now()))
            .max(Instant::compareTo),
        ca.map(List::of).orElse(inUse).stream().map(X509::renewal).toList());
  }

  private Optional<Instant> caDeletedAt() {
    return secrets.has(CertificateUse.CA)
        ? secrets.caDeletedAt()
        : Optional.of(round.now()).filter(any -> missesCa());
  }

  /**
   * Whether the members have their trust from this operator, or need a certificate that is missing.
   */
  private boolean missesCa() {
    return CertificateUse.MOUNTED.stream().allMatch(secrets::has)
        ? round
            .namedTrust()
            .filter(named -> secrets.storedTrustId().equals(Optional.of(named)))
            .isPresent()
        : round.hasMembers();
  }

  /** Stores each step in the Secret of the CA, before any other Secret shows it. */
  private CaReplacement<X509Certificate> advance(
      Set<X509Certificate> trusted, Optional<KeyedCertificate> next, OwnCa.Step step) {
    X509Certificate newest = next.or(() -> signer).orElseThrow().certificate();
    List<Instant> issuedAt = inUse.stream().map(KeyedCertificate::created).toList();
    CaReplacement<X509Certificate> before =
        next.isPresent()
            ? CaReplacement.awaiting(newest, KeyedCertificate.created(newest), trusted)
            : CaReplacement.signedBy(newest, issuedAt, trusted);
    CaReplacement<X509Certificate> state =
        step == OwnCa.Step.HOLD
            ? before
            : round.advance(before, secrets, one -> X509.signed(before.newest(), one));
    if (!state.equals(before)) {
      Map<String, TlsIdentity> cas = new TreeMap<>();
      if (!state.newestInUse()) {
        cas.put(NEXT, next.orElseThrow().pem());
      } else if (next.isPresent()) {
        signer = next;
      }
      cas.put(ClusterSecrets.TLS, signer.map(ca -> ca.pem()).orElse(new TlsIdentity("", "", "")));
      secrets.write(CertificateUse.CA, cas, X509.pem(state.trusted()));
    }
    signer.ifPresent(ca -> due.add(X509.renewal(ca.certificate())));
    if (state.isUnderWay()) {
      due.add(state.nextStep(round.overlap()));
    }
    return state;
  }

  /**
   * The same certificate if it is still good, or if no CA can sign another. Without the key of the
   * CA, the next one signs what is missing.
   */
  private Optional<TlsIdentity> renewed(CertificateUse use, Optional<TlsIdentity> has) {
    Optional<X509Certificate> readable =
        has.flatMap(KeyedCertificate::parse).map(KeyedCertificate::certificate);
    KeyedCertificate ca = signer.or(() -> secrets.keyed(CertificateUse.CA, NEXT)).orElse(null);
    boolean isOfCa =
        ca != null
            && readable.filter(one -> X509.signed(Set.of(ca.certificate()), one)).isPresent();
    if (ca == null || (signer.isEmpty() && readable.isPresent() && !isOfCa)) {
      return readable.isPresent() ? has : Optional.empty();
    }
    CertificateProfile profile = CertificateProfile.of(use, round);
    if (isOfCa && profile.isMetBy(readable.orElseThrow(), round.now())) {
      due.add(profile.due(readable.orElseThrow()));
      return has;
    }
    KeyedCertificate made = ca.issue(profile, round.now());
    due.add(profile.due(made.certificate()));
    return Optional.of(made.pem());
  }

  /**
   * Without a CA, the operator uses the certificate of the members, which accept it from a client
   * too.
   */
  private Optional<TlsIdentity> operator(Optional<TlsIdentity> has, Set<X509Certificate> trusted) {
    return (signer.isPresent()
            ? renewed(CertificateUse.OPERATOR, has)
            : secrets.identity(CertificateUse.SERVER))
        .map(one -> new TlsIdentity(one.certificate(), one.key(), X509.pem(trusted)));
  }

  private String progress(CaReplacement<X509Certificate> state) {
    String step =
        state.newestInUse()
            ? "step 2 of 3: all certificates are new. The former CA is trusted until %s or longer."
            : "step 1 of 3: members restart to trust the new one, and will use its certificates after %s.";
    return state.isUnderWay()
        ? "The CA is being replaced, " + step.formatted(state.nextStep(round.overlap()))
        : "";
  }
}
