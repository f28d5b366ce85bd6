package dev.requorum.e2e.scenario.access;

import dev.requorum.e2e.world.Unchecked;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A CA that is not the operator's, as a company has one. */
final class OtherCa {
  private final X500Name name;
  private final KeyPair keys = newKeys();
  private final String certificate;

  OtherCa(String commonName) {
    name = new X500Name("CN=" + commonName);
    certificate = sign(name, keys, Extension.basicConstraints, new BasicConstraints(true));
  }

  /** A Secret for {@code caBundleSecret}, and for an issuer of cert-manager. */
  Secret secret(String secretName) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(secretName)
        .endMetadata()
        .withStringData(
            Map.of("ca.crt", certificate, "tls.crt", certificate, "tls.key", privatePem(keys)))
        .build();
  }

  /**
   * The files of a client with this subject, and with a URI as its only other name, as SPIFFE has
   * it.
   */
  Map<String, String> client(String subject) {
    KeyPair own = newKeys();
    var uri =
        new GeneralNames(
            new GeneralName(GeneralName.uniformResourceIdentifier, "spiffe://example.org/web"));
    return Map.of(
        "tls.crt",
        sign(new X500Name(subject), own, Extension.subjectAlternativeName, uri),
        "tls.key",
        privatePem(own));
  }

  @SuppressWarnings("JavaUtilDate") // BouncyCastle takes no Instant.
  private String sign(
      X500Name subject, KeyPair its, ASN1ObjectIdentifier extension, ASN1Encodable value) {
    Instant now = Instant.now();
    return pem(
        Unchecked.call(
            () ->
                new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.valueOf(System.nanoTime()).abs(),
                        Date.from(now.minusSeconds(60)),
                        Date.from(now.plus(Duration.ofDays(800))),
                        subject,
                        its.getPublic())
                    .addExtension(extension, false, value)
                    .build(
                        new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))));
  }

  private static KeyPair newKeys() {
    return Unchecked.call(() -> KeyPairGenerator.getInstance("EC").generateKeyPair());
  }

  private static String privatePem(KeyPair keys) {
    return pem(Unchecked.call(() -> new JcaPKCS8Generator(keys.getPrivate(), null)));
  }

  private static String pem(Object content) {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
