package dev.requorum.resources.certificates;

import static java.util.Comparator.comparing;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.requorum.core.access.Authorities;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.objects.NotWrittenException;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.SecretText;
import dev.requorum.resources.objects.SecretsOfData;
import dev.requorum.resources.objects.ShortHash;
import dev.requorum.resources.validation.Times;
import dev.requorum.resources.validation.TlsAsked;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Secrets of one cluster during one round. A write fails with 409 if another client was faster.
 *
 * <p>RBAC: {@code secrets} get, create, patch.
 */
final class ClusterSecrets {

  /** Names the pair of {@code tls.crt} and {@code tls.key}. */
  static final String TLS = "tls";

  private static final String TRUSTED = "ca.crt";
  private static final String CA_STEP_AT = "operator.etcd.io/ca-step-at";

  private static final String DELETED_AT = "operator.etcd.io/deleted-at";

  private final TlsRound round;
  private final EtcdCluster cluster;
  private final Map<CertificateUse, Secret> live = new EnumMap<>(CertificateUse.class);
  private final Map<String, String> notes = new TreeMap<>();

  private Optional<Secret> issuedCa = Optional.empty();

  /** More CAs whose clients are accepted; empty if the manifest names a Secret that has none. */
  private final Optional<String> bundle;

  /**
   * Reads the Secrets, and adopts those that have lost their owner. Throws {@link
   * NotWrittenException} before that if one has another owner.
   */
  ClusterSecrets(TlsRound round, List<CertificateUse> uses) {
    this.round = round;
    this.cluster = round.cluster();
    for (CertificateUse use : uses) {
      find(use.secret(cluster))
          .ifPresent(found -> live.put(use, Ownership.requireOwnedOrLeft(cluster, found)));
    }
    live.replaceAll((use, found) -> round.api().adopt(found));
    this.bundle = round.asked().caBundleSecret().map(this::bundle).orElse(Optional.of(""));
  }

  private Optional<String> bundle(String name) {
    return find(name)
        .map(found -> X509.pem(X509.parse(text(found, TRUSTED))))
        .filter(cas -> !cas.isEmpty());
  }

  boolean isEmpty() {
    return live.isEmpty();
  }

  boolean has(CertificateUse use) {
    return live.containsKey(use);
  }

  Optional<Secret> secret(CertificateUse use) {
    return Optional.ofNullable(live.get(use));
  }

  /** All that a cluster on the same data needs so that its clients go on, without their data. */
  List<Secret> ofTheData() {
    return Stream.concat(live.values().stream(), issuedCa.stream())
        .map(SecretsOfData::withoutData)
        .toList();
  }

  /** Creates the deleted Secret of the CA again as it was, and notes that it was deleted. */
  void putBackCa(Secret deleted) {
    Instant now = round.now().truncatedTo(ChronoUnit.SECONDS); // as a certificate has its time
    create(CertificateUse.CA, deleted.getData(), Map.of(DELETED_AT, now.toString()));
  }

  /** When the Secret of the CA was put back; empty if it never was. */
  Optional<Instant> caDeletedAt() {
    return secret(CertificateUse.CA)
        .flatMap(ca -> Times.instant(ca.getMetadata().getAnnotations().get(DELETED_AT)));
  }

  /** What the Secret says, even if that is no certificate. */
  Optional<TlsIdentity> identity(CertificateUse use) {
    return Optional.ofNullable(live.get(use)).map(secret -> read(secret, TLS));
  }

  Optional<KeyedCertificate> keyed(CertificateUse use, String pair) {
    return Optional.ofNullable(live.get(use))
        .flatMap(secret -> KeyedCertificate.parse(read(secret, pair)));
  }

  /** The usable certificates, except for that of the CA. */
  Map<CertificateUse, X509Certificate> certificates() {
    Map<CertificateUse, X509Certificate> all = new EnumMap<>(CertificateUse.class);
    live.keySet().forEach(use -> keyed(use, TLS).ifPresent(one -> all.put(use, one.certificate())));
    all.remove(CertificateUse.CA);
    return all;
  }

  Set<X509Certificate> trusted(List<CertificateUse> by) {
    return X509.parse(by.stream().flatMap(use -> trusted(use).stream()));
  }

  /** Empty unless the members have their Secrets. */
  Optional<Authorities> authorities(boolean replaceable) {
    Set<X509Certificate> own =
        trusted(List.of(CertificateUse.CA, CertificateUse.PEER, CertificateUse.CLIENT));
    Set<X509Certificate> accepted = Sets.union(own, trusted(List.of(CertificateUse.SERVER)));
    return Optional.of(new Authorities(X509.keys(own), X509.keys(accepted), replaceable))
        .filter(any -> CertificateUse.MOUNTED.stream().allMatch(this::has));
  }

  /**
   * The CAs of the certificates in use, while no Secret of a CA names them. Leaves out those that
   * members accept only from clients.
   */
  Set<X509Certificate> trustedWithoutCa() {
    Set<X509Certificate> others = trusted(List.of(CertificateUse.PEER, CertificateUse.CLIENT));
    Set<X509Certificate> chain =
        X509.parse(identity(CertificateUse.SERVER).map(TlsIdentity::certificate).stream());
    return trusted(CertificateUse.MOUNTED).stream()
        .filter(
            ca ->
                others.contains(ca) || chain.stream().anyMatch(one -> X509.signed(Set.of(ca), one)))
        .collect(ImmutableSet.toImmutableSet());
  }

  private Optional<String> trusted(CertificateUse by) {
    return identity(by).map(TlsIdentity::trusted);
  }

  /** Stores the time of a replacement's last step with each Secret that changes from now on. */
  void noteStep(Instant at) {
    notes.put(CA_STEP_AT, at.toString());
  }

  /** When the last step was taken. A Secret that does not say so counts with its creation. */
  Instant lastStep() {
    return live.values().stream()
        .map(Secret::getMetadata)
        .map(
            one ->
                Times.instant(one.getAnnotations().get(CA_STEP_AT))
                    .orElse(Instant.parse(one.getCreationTimestamp())))
        .max(Instant::compareTo)
        .orElse(round.now());
  }

  /**
   * Reads what cert-manager issued, and makes Kubernetes delete it together with the cluster.
   *
   * @throws NotWrittenException if it is another Secret, which cert-manager would overwrite
   */
  Optional<TlsIdentity> issued(CertificateUse use) {
    Secret secret = find(use.issuedSecret(cluster)).orElse(null);
    if (secret == null) {
      return Optional.empty();
    }
    Map<String, String> annotations = secret.getMetadata().getAnnotations();
    if (!use.secret(cluster).equals(annotations.get("cert-manager.io/certificate-name"))
        && !Ownership.isLeft(cluster, secret)) {
      throw new NotWrittenException(Ownership.nameRefused(secret));
    }
    List<OwnerReference> owners = secret.getMetadata().getOwnerReferences();
    if (owners.stream().allMatch(SecretsOfData::isClaim)) {
      var withCluster = Stream.concat(owners.stream(), Stream.of(Ownership.dependence(cluster)));
      secret =
          new JsonPatch()
              .set("/metadata/ownerReferences", withCluster.toList())
              .applyTo(round.client(), secret);
    }
    if (use == CertificateUse.CA) {
      issuedCa = Optional.of(secret);
    }
    return Optional.of(read(secret, TLS));
  }

  /** Writes a certificate with its key and these CAs, unless the Secret has them. */
  void handOut(CertificateUse use, TlsIdentity pair, Set<X509Certificate> cas) {
    String trusted = use == CertificateUse.SERVER ? withBundle(cas) : X509.pem(cas);
    TlsIdentity wanted = new TlsIdentity(pair.certificate(), pair.key(), trusted);
    if (!identity(use).equals(Optional.of(wanted))) {
      write(use, Map.of(TLS, pair), trusted);
    }
  }

  /** Creates the Secret, or replaces all its data. */
  void write(CertificateUse use, Map<String, TlsIdentity> pairs, String trusted) {
    Map<String, String> texts = new TreeMap<>(Map.of(TRUSTED, trusted));
    pairs.forEach((name, pair) -> texts.put(name + ".crt", pair.certificate()));
    pairs.forEach((name, pair) -> texts.put(name + ".key", pair.key()));
    Map<String, String> data = SecretText.encode(texts);
    Secret before = live.get(use);
    if (before == null) {
      create(use, data, Map.of());
    } else {
      var annotations = before.getMetadata().edit().addToAnnotations(notes).getAnnotations();
      JsonPatch patch =
          new JsonPatch().set("/data", data).set("/metadata/annotations", annotations);
      live.put(use, patch.applyTo(round.client(), before));
    }
  }

  private void create(
      CertificateUse use, Map<String, String> data, Map<String, String> annotations) {
    var metadata = Ownership.metadata(cluster, use.secret(cluster));
    metadata.setAnnotations(annotations);
    var wanted = new SecretBuilder().withType("kubernetes.io/tls").withData(data);
    live.put(use, round.client().resource(wanted.withMetadata(metadata).build()).create());
  }

  /** Reports that all Secrets have these CAs. {@code progress} says how far a CA is replaced. */
  CertificateState handedOut(Set<X509Certificate> cas, String progress) {
    Ensured result = bundle.isPresent() ? new Ensured.Done() : missingBundle(round.asked());
    return report(result, Optional.of(trustId(cas)), progress);
  }

  private Ensured missingBundle(TlsAsked asked) {
    String secret = cluster.namespace() + "/" + asked.caBundleSecret().orElseThrow();
    String why = "%s must name a Secret with CA certificates in ca.crt, and %s has none";
    return new Refusal(Reason.INVALID_SPEC, why.formatted(asked.path("caBundleSecret"), secret));
  }

  /** Adds the validity of the certificate that ends first. */
  CertificateState report(Ensured result, Optional<String> trust, String progress) {
    var first = certificates().entrySet().stream().min(comparing(e -> e.getValue().getNotAfter()));
    return new CertificateState(
        result,
        trust,
        first.map(
            e ->
                CertificateState.validity(
                    e.getKey().secret(cluster), e.getValue(), round.now(), progress)),
        first.map(e -> e.getValue().getNotAfter().toInstant()),
        Optional.empty(),
        Optional.empty());
  }

  /** Identifies what members trust at their two ports. They restart when it changes. */
  String trustId(Set<X509Certificate> cas) {
    return ShortHash.of(withBundle(cas) + X509.pem(cas));
  }

  Optional<String> storedTrustId() {
    return trusted(CertificateUse.SERVER)
        .flatMap(cas -> trusted(CertificateUse.PEER).map(peers -> ShortHash.of(cas + peers)));
  }

  /** While the bundle is missing, members accept the same clients as before. */
  private String withBundle(Set<X509Certificate> cas) {
    return bundle
        .map(X509.pem(cas)::concat)
        .or(() -> trusted(CertificateUse.SERVER))
        .orElse(X509.pem(cas));
  }

  private Optional<Secret> find(String name) {
    return Optional.ofNullable(
        round.client().secrets().inNamespace(cluster.namespace()).withName(name).get());
  }

  static TlsIdentity read(Secret secret, String pair) {
    return new TlsIdentity(
        text(secret, pair + ".crt"), text(secret, pair + ".key"), text(secret, TRUSTED));
  }

  private static String text(Secret secret, String key) {
    return SecretText.of(secret, key).orElse("");
  }
}
