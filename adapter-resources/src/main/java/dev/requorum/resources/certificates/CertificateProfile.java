package dev.requorum.resources.certificates;

import com.google.common.collect.Comparators;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.objects.ClientServices;
import dev.requorum.resources.validation.TlsAsked;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;

/**
 * What a certificate says.
 *
 * @param dnsNames none for a client, because etcd would look them up at its peer port
 */
record CertificateProfile(
    String commonName,
    List<String> organizations,
    List<String> dnsNames,
    List<String> ipAddresses,
    Duration validity) {

  /**
   * The user that the operator is to an etcd whose authentication is on. With {@code spec.auth},
   * peers have this name too: see {@link PeerName}.
   */
  static final String OPERATOR = "requorum";

  static CertificateProfile of(CertificateUse use, TlsRound round) {
    ClusterRef cluster = round.cluster().ref();
    TlsAsked asked = round.asked();
    if (use == CertificateUse.CA) {
      return ofCa(cluster.name() + " CA");
    }
    Set<String> names = new LinkedHashSet<>();
    if (use == CertificateUse.SERVER || use == CertificateUse.PEER) {
      for (String members : List.of(cluster.hostOf("*"), cluster.hostOf("*", round.domain()))) {
        // by the name of the Service, a member recognizes addresses that have no reverse DNS
        names.addAll(List.of(members, members.substring("*.".length())));
      }
    }
    if (use == CertificateUse.SERVER) {
      String service = "%s.%s.svc".formatted(cluster.name(), cluster.namespace());
      names.addAll(List.of("localhost", "*." + service, service));
      String client = ClientServices.name(cluster);
      String inNamespace = client + "." + cluster.namespace();
      names.addAll(
          List.of(
              client, inNamespace, inNamespace + ".svc", inNamespace + ".svc." + round.domain()));
      names.addAll(asked.dnsNames());
    }
    return new CertificateProfile(
        use == CertificateUse.OPERATOR || (use == CertificateUse.PEER && round.cluster().hasAuth())
            ? OPERATOR
            : asked.commonName(),
        asked.organizations(),
        List.copyOf(names),
        use == CertificateUse.SERVER ? asked.ipAddresses() : List.of(),
        asked.validity());
  }

  /**
   * For one application. At its peer port, etcd refuses a certificate with addresses unless the
   * client has one of them. No client has this one, so a user cannot speak as a member.
   *
   * <p>It always has a common name, which is its user.
   *
   * @param ca names the CA that is to sign it, so that cert-manager issues it again for another one
   */
  static CertificateProfile ofUser(String commonName, String ca, Duration validity) {
    return new CertificateProfile(
        commonName, List.of("users of " + ca), List.of(), List.of("0.0.0.0"), validity);
  }

  static CertificateProfile ofCa(String name) {
    return new CertificateProfile(name, List.of(), List.of(), List.of(), Duration.ofDays(3650));
  }

  X500Name subject() {
    X500NameBuilder subject = new X500NameBuilder(BCStyle.INSTANCE);
    organizations.forEach(name -> subject.addRDN(BCStyle.O, name));
    return subject.addRDN(BCStyle.CN, commonName).build();
  }

  GeneralNames altNames() {
    return new GeneralNames(
        Stream.concat(
                dnsNames.stream().map(name -> new GeneralName(GeneralName.dNSName, name)),
                ipAddresses.stream().map(one -> new GeneralName(GeneralName.iPAddress, one)))
            .distinct()
            .toArray(GeneralName[]::new));
  }

  /** Whether a certificate says this, and does not have to be renewed yet. */
  boolean isMetBy(X509Certificate certificate, Instant now) {
    try {
      JcaX509CertificateHolder says = new JcaX509CertificateHolder(certificate);
      Extension names = says.getExtension(Extension.subjectAlternativeName);
      return says.getSubject().equals(subject())
          && (names == null ? dnsNames.isEmpty() : altNames().equals(names.getParsedValue()))
          && now.isBefore(due(certificate));
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** When a third of its time is left, or of a shorter one that is asked for by now. */
  Instant due(X509Certificate certificate) {
    Instant asked =
        certificate.getNotBefore().toInstant().plus(validity.multipliedBy(2).dividedBy(3));
    return Comparators.min(X509.renewal(certificate), asked);
  }
}
