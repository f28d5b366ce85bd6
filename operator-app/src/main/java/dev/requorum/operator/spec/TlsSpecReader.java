package dev.requorum.operator.spec;

import com.google.common.base.Strings;
import com.google.common.collect.Range;
import com.google.common.net.InetAddresses;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.api.TlsSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code spec.tls}. */
final class TlsSpecReader {

  private static final String AUTO = "auto";
  private static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);

  /** In a third of an hour, new certificates surely reach all members. */
  private static final Range<Duration> VALIDITY =
      Range.closed(Duration.ofHours(1), Duration.ofDays(3650));

  private static final int LONGEST_COMMON_NAME = 64;
  private static final Predicate<String> DNS_NAME =
      Pattern.compile("(\\*\\.)?[a-zA-Z0-9]([-a-zA-Z0-9.]{0,251}[a-zA-Z0-9])?").asMatchPredicate();
  private static final Predicate<String> IP_ADDRESS = InetAddresses::isInetAddress;

  private final List<String> refusals = new ArrayList<>();
  private final String provider;
  private final boolean byCertManager;
  private final TlsSpec.ProviderConfig config;

  TlsSpecReader(TlsSpec tls) {
    this.provider = tls.provider == null || tls.provider.isEmpty() ? AUTO : tls.provider;
    this.byCertManager = provider.equals(TlsSpec.CERT_MANAGER);
    this.config = Objects.requireNonNullElseGet(tls.providerCfg, TlsSpec.ProviderConfig::new);
  }

  TlsAsked read(EtcdCluster cluster) {
    checkProvider();
    Optional<IssuerAsked> issuer = issuer();
    TlsSpec.CertificateConfig given =
        Objects.requireNonNullElseGet(
            byCertManager ? config.certManagerCfg : config.autoCfg, TlsSpec.CertificateConfig::new);
    TlsSpec.AltNames names = Objects.requireNonNullElseGet(given.altNames, TlsSpec.AltNames::new);
    return new TlsAsked(
        commonName(given.commonName).orElse(cluster.name()),
        given.organizations == null ? List.of() : List.copyOf(given.organizations),
        all("dnsNames", names.dnsNames, DNS_NAME, "DNS names such as etcd.example.com"),
        all("ipAddresses", names.ipAddresses, IP_ADDRESS, "IP addresses such as 192.0.2.1"),
        validity(given.validityDuration),
        newCaSince(cluster),
        Optional.ofNullable(given.caBundleSecret).filter(name -> !name.isBlank()),
        issuer,
        refusals.stream().findFirst());
  }

  private void checkProvider() {
    if (!byCertManager && !provider.equals(AUTO)) {
      refusals.add(
          "spec.tls.provider must be auto or cert-manager, not \"%s\"".formatted(provider));
    } else if ((byCertManager ? config.autoCfg : config.certManagerCfg) != null) {
      refusals.add(
          "spec.tls.providerCfg.%s does not go with spec.tls.provider: %s. Use %s"
              .formatted(section(!byCertManager), provider, section(byCertManager)));
    }
  }

  private static String section(boolean ofCertManager) {
    return ofCertManager ? "certManagerCfg" : "autoCfg";
  }

  private Optional<IssuerAsked> issuer() {
    if (!byCertManager) {
      return Optional.empty();
    }
    TlsSpec.CertManagerConfig given =
        Objects.requireNonNullElseGet(config.certManagerCfg, TlsSpec.CertManagerConfig::new);
    if (given.issuerName == null || given.issuerName.isBlank()) {
      refuse("issuerName", "name an issuer of cert-manager, such as etcd-ca", given.issuerName);
    } else if (!IssuerAsked.NAMESPACED.equals(given.issuerKind)
        && !IssuerAsked.CLUSTER.equals(given.issuerKind)) {
      refuse("issuerKind", "be Issuer or ClusterIssuer", given.issuerKind);
    } else {
      return Optional.of(new IssuerAsked(given.issuerKind, given.issuerName));
    }
    return Optional.empty();
  }

  private Optional<String> commonName(String given) {
    if (given != null && given.length() > LONGEST_COMMON_NAME) {
      refuse("commonName", "have up to %d characters".formatted(LONGEST_COMMON_NAME), given);
      return Optional.empty();
    }
    return Optional.ofNullable(given).filter(name -> !name.isBlank());
  }

  private List<String> all(String field, List<String> given, Predicate<String> valid, String what) {
    List<String> accepted = new ArrayList<>();
    for (String one : given == null ? List.<String>of() : given) {
      if (valid.test(one)) {
        accepted.add(one);
      } else {
        refuse("altNames." + field, "be " + what, one);
      }
    }
    return List.copyOf(accepted);
  }

  private Duration validity(String given) {
    if (given == null || given.isEmpty()) {
      return DEFAULT_VALIDITY;
    }
    Duration asked = Times.withDays(given).orElse(null);
    if (asked != null && VALIDITY.contains(asked)) {
      return asked;
    }
    String valid = asked == null ? "be a duration such as 365d or 2160h" : "be from 1h to 3650d";
    refuse("validityDuration", valid, given);
    return DEFAULT_VALIDITY;
  }

  private Optional<Instant> newCaSince(EtcdCluster cluster) {
    Optional<String> given = cluster.annotation(EtcdCluster.ROTATE_CA);
    try {
      // a certificate knows no smaller unit: the CA that is made now must not be older
      return given.map(Instant::parse).map(since -> since.truncatedTo(ChronoUnit.SECONDS));
    } catch (DateTimeParseException e) {
      refusals.add(
          "metadata.annotations[%s] must be a time such as 2026-12-21T03:00:00Z, not \"%s\""
              .formatted(EtcdCluster.ROTATE_CA, given.orElseThrow()));
      return Optional.empty();
    }
  }

  private void refuse(String field, String valid, @Nullable String given) {
    refusals.add(
        "spec.tls.providerCfg.%s.%s must %s%s"
            .formatted(
                section(byCertManager),
                field,
                valid,
                Strings.isNullOrEmpty(given) ? "" : ", not \"%s\"".formatted(given)));
  }
}
