package dev.requorum.operator.certificates;

import com.google.common.net.InetAddresses;
import dev.requorum.operator.spec.IssuerAsked;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.style.IETFUtils;

/** Writes a {@link Profile} as the {@code spec} of a Certificate of cert-manager. */
final class CertificateSpec {

  private CertificateSpec() {}

  static Map<String, Object> of(Use use, IssuerAsked issuer, Round round) {
    Profile profile = Profile.of(use, round);
    Map<String, Object> spec = new TreeMap<>();
    // with the escapes of RFC 2253: without them, an existing cluster would get another user name
    spec.put("commonName", IETFUtils.valueToString(new DERUTF8String(profile.commonName())));
    spec.put("duration", inGo(profile.validity()));
    spec.put("renewBefore", inGo(profile.validity().dividedBy(3)));
    spec.put("secretName", use.issuedSecret(round.cluster()));
    spec.put(
        "issuerRef",
        Map.of("group", CertManagerObjects.GROUP, "kind", issuer.kind(), "name", issuer.name()));
    // a CA keeps its key, so that what it signed stays valid. The operator reads only PKCS#8
    String rotation = use == Use.CA ? "Never" : "Always";
    spec.put(
        "privateKey",
        Map.of("algorithm", "ECDSA", "size", 256, "encoding", "PKCS8", "rotationPolicy", rotation));
    if (!profile.organizations().isEmpty()) {
      spec.put("subject", Map.of("organizations", profile.organizations()));
    }
    if (use == Use.CA) {
      spec.put("isCA", true);
      spec.put("usages", List.of("cert sign", "crl sign"));
    } else if (profile.dnsNames().isEmpty()) {
      spec.put("usages", List.of("digital signature", "client auth"));
    } else {
      spec.put("usages", List.of("digital signature", "server auth", "client auth"));
      spec.put("dnsNames", profile.dnsNames());
    }
    if (!profile.ipAddresses().isEmpty()) {
      Stream<InetAddress> addresses = profile.ipAddresses().stream().map(InetAddresses::forString);
      spec.put("ipAddresses", addresses.map(InetAddresses::toAddrString).distinct().toList());
    }
    return spec;
  }

  /** As cert-manager writes it. */
  private static String inGo(Duration time) {
    return "%dh%dm%ds".formatted(time.toHours(), time.toMinutesPart(), time.toSecondsPart());
  }
}
