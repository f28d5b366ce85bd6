package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** {@code spec.tls} of an EtcdCluster. */
@ValidationRule(
    value =
        "!has(self.provider) || self.provider != 'cert-manager'"
            + " || has(self.providerCfg) && has(self.providerCfg.certManagerCfg)",
    message =
        "spec.tls.provider cert-manager needs an issuer in spec.tls.providerCfg.certManagerCfg, such"
            + " as {issuerKind: Issuer, issuerName: etcd-ca}")
@ValidationRule(
    value =
        ValidationRules.UNCHANGED
            + "!has(self.providerCfg) || (has(self.provider) && self.provider == 'cert-manager' ?"
            + " !has(self.providerCfg.autoCfg) : !has(self.providerCfg.certManagerCfg))",
    optionalOldSelf = true,
    message =
        "spec.tls.providerCfg must have only the part of spec.tls.provider: autoCfg for auto,"
            + " or certManagerCfg for cert-manager")
public class TlsSpec implements SparseJson {

  @JsonPropertyDescription(
      "Who signs the certificates. auto, the default: a CA of the cluster's own, which the operator"
          + " makes. cert-manager: the issuer in providerCfg.certManagerCfg.")
  @Pattern("^(auto|cert-manager)$")
  public String provider;

  @JsonPropertyDescription("What the certificates say. Give only the part of the provider.")
  public ProviderConfig providerCfg;

  public static class ProviderConfig implements SparseJson {
    public CertificateConfig autoCfg;
    public CertManagerConfig certManagerCfg;
  }

  public static class CertificateConfig implements SparseJson {

    @JsonPropertyDescription(
        "The common name, of up to 64 characters. The default is the name of the cluster.")
    @ValidationRule(
        value = ValidationRules.UNCHANGED + "size(self) <= 64",
        optionalOldSelf = true,
        message = "commonName must have up to 64 characters, such as etcd")
    public String commonName;

    public List<String> organizations;

    @JsonPropertyDescription(
        "More names and addresses under which clients reach the members, such as those of a load"
            + " balancer.")
    public AltNames altNames;

    @JsonPropertyDescription(
        "How long a certificate is valid, such as 365d (the default) or 2160h. It is renewed"
            + " when a third of that is left.")
    @Size(max = 64)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self == '' || "
                + Cel.DURATION_WITH
                + "seconds >= "
                + Cel.HOUR
                + " && seconds <= "
                + 3650 * Cel.DAY
                + ")",
        optionalOldSelf = true,
        message = "validityDuration must be from 1h to 3650d, such as 365d")
    public String validityDuration;

    @JsonPropertyDescription(
        "A Secret with more CA certificates in ca.crt. Members also accept clients with certificates"
            + " of these CAs.")
    public String caBundleSecret;
  }

  /** The same, and who issues it. */
  @ValidationRule(
      value = "has(self.issuerName) && self.issuerName != ''",
      message =
          "spec.tls.providerCfg.certManagerCfg.issuerName must name an issuer of cert-manager, such"
              + " as etcd-ca")
  @ValidationRule(
      value = "has(self.issuerKind) && self.issuerKind in ['Issuer', 'ClusterIssuer']",
      message = "spec.tls.providerCfg.certManagerCfg.issuerKind must be Issuer or ClusterIssuer")
  public static class CertManagerConfig extends CertificateConfig {

    @JsonPropertyDescription("Issuer, if it is in the namespace of the cluster, or ClusterIssuer.")
    @Size(max = 64)
    public String issuerKind;

    @JsonPropertyDescription("The issuer's name, such as etcd-ca.")
    @Size(max = 253)
    public String issuerName;
  }

  public static class AltNames implements SparseJson {

    /** Kubernetes demands a bound for a rule. So many names fill a TLS handshake. */
    private static final int MOST = 5000;

    @Size(max = MOST)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self.all(name, name.matches('^([*][.])?[a-zA-Z0-9]([-a-zA-Z0-9.]{0,251}[a-zA-Z0-9])?$'))",
        optionalOldSelf = true,
        message = "altNames.dnsNames must be DNS names such as etcd.example.com")
    public List<@Size(max = 255) String> dnsNames;

    // isIP refuses some forms of IPv6 that work
    @Size(max = MOST)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self.all(ip, isIP(ip) || ip.matches('^[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*(%.*)?$'))",
        optionalOldSelf = true,
        message = "altNames.ipAddresses must be IP addresses such as 192.0.2.1")
    public List<@Size(max = 255) String> ipAddresses;
  }
}
