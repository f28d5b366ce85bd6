package dev.requorum.resources.validation;

import static com.google.common.base.Strings.isNullOrEmpty;
import static com.google.common.base.Strings.nullToEmpty;
import static java.util.Objects.requireNonNullElse;

import com.google.common.net.InetAddresses;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.TlsSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What {@code spec.tls} asks for, even if a part of it is refused. A refused field counts as not
 * given, so that a mistake lets no certificate of a running cluster expire.
 */
public final class TlsAsked {

  /** An Issuer or a ClusterIssuer of cert-manager. */
  public record Issuer(String kind, String name) {}

  private static final int LONGEST_COMMON_NAME = 64;
  private static final String DNS_NAME = "(\\*\\.)?[a-zA-Z0-9]([-a-zA-Z0-9.]{0,251}[a-zA-Z0-9])?";

  private final EtcdCluster cluster;
  private final String provider;
  private final boolean byCertManager;
  private final TlsSpec.ProviderConfig config;
  private final TlsSpec.CertificateConfig given;
  private final Objections objections = new Objections();

  private TlsAsked(EtcdCluster cluster, TlsSpec tls) {
    this.cluster = cluster;
    this.provider = isNullOrEmpty(tls.provider) ? "auto" : tls.provider;
    this.byCertManager = provider.equals("cert-manager");
    this.config = requireNonNullElse(tls.providerCfg, new TlsSpec.ProviderConfig());
    var ofProvider = byCertManager ? config.certManagerCfg : config.autoCfg;
    this.given = requireNonNullElse(ofProvider, new TlsSpec.CertManagerConfig());
  }

  /** Reads it from a manifest; empty if the cluster is to serve in plain text. */
  public static Optional<TlsAsked> by(EtcdCluster cluster) {
    return Optional.ofNullable(cluster.getSpec())
        .map(spec -> spec.tls)
        .map(tls -> new TlsAsked(cluster, tls));
  }

  /** Reads all fields, and names the first invalid one; empty if there is none. */
  Optional<String> refusal() {
    objections.require(
        byCertManager || provider.equals("auto"),
        "spec.tls.provider must be auto or cert-manager, not \"%s\"".formatted(provider));
    objections.require(
        (byCertManager ? config.autoCfg : config.certManagerCfg) == null,
        "spec.tls.providerCfg.%s does not go with spec.tls.provider: %s. Use %s"
            .formatted(section(!byCertManager), provider, section(byCertManager)));
    issuer();
    commonName();
    dnsNames();
    ipAddresses();
    validity();
    newCaSince();
    return objections.first();
  }

  /** Who signs the certificates; empty for a CA of the cluster's own. */
  public Optional<Issuer> issuer() {
    if (!byCertManager || !(given instanceof TlsSpec.CertManagerConfig named)) {
      return Optional.empty();
    }
    String name = nullToEmpty(named.issuerName);
    String kind = nullToEmpty(named.issuerKind);
    String rule = "name an issuer of cert-manager, such as etcd-ca";
    boolean valid = check(!name.isBlank(), "issuerName", rule, name);
    valid &=
        check(kind.matches("(Cluster)?Issuer"), "issuerKind", "be Issuer or ClusterIssuer", kind);
    return valid ? Optional.of(new Issuer(kind, name)) : Optional.empty();
  }

  public String commonName() {
    String name = nullToEmpty(given.commonName);
    String rule = "have up to %d characters".formatted(LONGEST_COMMON_NAME);
    boolean fits = check(name.length() <= LONGEST_COMMON_NAME, "commonName", rule, name);
    return fits && !name.isBlank() ? name : cluster.name();
  }

  public List<String> organizations() {
    return requireNonNullElse(given.organizations, List.of());
  }

  /** Those of the members, besides their own. */
  public List<String> dnsNames() {
    var names = given.altNames == null ? null : given.altNames.dnsNames;
    return valid(
        names, one -> one.matches(DNS_NAME), "dnsNames", "DNS names such as etcd.example.com");
  }

  public List<String> ipAddresses() {
    var all = given.altNames == null ? null : given.altNames.ipAddresses;
    return valid(
        all, InetAddresses::isInetAddress, "ipAddresses", "IP addresses such as 192.0.2.1");
  }

  /** At least an hour: in a third of that, new certificates surely reach all members. */
  public Duration validity() {
    String text = nullToEmpty(given.validityDuration);
    Optional<Duration> parsed = Times.withDays(text);
    Optional<Duration> asked = parsed.filter(Times.range("1h", "3650d"));
    String rule = parsed.isEmpty() ? "be a duration such as 365d or 2160h" : "be from 1h to 3650d";
    check(text.isEmpty() || asked.isPresent(), "validityDuration", rule, text);
    return asked.orElse(Duration.ofDays(365));
  }

  /** The CA is to be replaced if it is older; empty if nobody asked for it. */
  public Optional<Instant> newCaSince() {
    String field = "metadata.annotations[%s]".formatted(EtcdCluster.ROTATE_CA);
    return cluster
        .annotation(EtcdCluster.ROTATE_CA)
        .flatMap(text -> objections.time(field, text, "2026-12-21T03:00:00Z"))
        // a certificate knows no smaller unit: the CA that is made now must not be older
        .map(since -> since.truncatedTo(ChronoUnit.SECONDS));
  }

  /** The Secret with more CAs whose clients are accepted. */
  public Optional<String> caBundleSecret() {
    return Optional.ofNullable(given.caBundleSecret).filter(name -> !name.isBlank());
  }

  /** The whole path of a field of the provider. */
  public String path(String field) {
    return "spec.tls.providerCfg.%s.%s".formatted(section(byCertManager), field);
  }

  private static String section(boolean ofCertManager) {
    return ofCertManager ? "certManagerCfg" : "autoCfg";
  }

  private List<String> valid(
      @Nullable List<String> all, Predicate<String> rule, String field, String what) {
    return requireNonNullElse(all, List.<String>of()).stream()
        .filter(one -> check(rule.test(one), "altNames." + field, "be " + what, one))
        .toList();
  }

  private boolean check(boolean holds, String field, String rule, String value) {
    String not = value.isEmpty() ? "" : ", not \"%s\"".formatted(value);
    objections.require(holds, "%s must %s%s".formatted(path(field), rule, not));
    return holds;
  }
}
