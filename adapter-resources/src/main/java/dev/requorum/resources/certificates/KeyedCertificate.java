package dev.requorum.resources.certificates;

import com.google.common.collect.Comparators;
import dev.requorum.jetcd.TlsIdentity;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX500NameUtil;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/** A certificate with its private key. New keys are ECDSA with P-256. */
record KeyedCertificate(X509Certificate certificate, PrivateKey key) {

  /** The clocks of nodes differ. */
  private static final Duration SKEW = Duration.ofMinutes(1);

  private static final int SERIAL_BITS = 127;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Empty unless both are PEM, and the key is PKCS#8. */
  static Optional<KeyedCertificate> parse(TlsIdentity pem) {
    List<X509Certificate> chain = X509.parse(pem.certificate());
    try (PemReader reader = new PemReader(new StringReader(pem.key()))) {
      PemObject key = reader.readPemObject();
      if (chain.isEmpty() || key == null) {
        return Optional.empty();
      }
      KeyFactory keys = KeyFactory.getInstance(chain.get(0).getPublicKey().getAlgorithm());
      PrivateKey parsed = keys.generatePrivate(new PKCS8EncodedKeySpec(key.getContent()));
      return Optional.of(new KeyedCertificate(chain.get(0), parsed));
    } catch (IOException | GeneralSecurityException | DecoderException e) {
      return Optional.empty();
    }
  }

  /** Both as PEM, without trusted CAs. */
  TlsIdentity pem() {
    PemObject pkcs8 = new PemObject("PRIVATE KEY", key.getEncoded());
    return new TlsIdentity(X509.pem(List.of(certificate)), X509.pem(List.of(pkcs8)), "");
  }

  /** Leaves out the key. */
  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().toString();
  }

  /** Creates a CA whose subject no other CA has. */
  static KeyedCertificate newCa(String cluster, Instant now) {
    CertificateProfile profile =
        CertificateProfile.ofCa("%s CA %08x".formatted(cluster, RANDOM.nextInt()));
    return sign(profile, now, now.plus(profile.validity()), null);
  }

  /** Issues a certificate with a new key. It does not outlive this CA. */
  KeyedCertificate issue(CertificateProfile profile, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    return sign(profile, now, Comparators.min(now.plus(profile.validity()), end), this);
  }

  /** When this class made a certificate. */
  static Instant created(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant().plus(SKEW);
  }

  /** Without a CA, the certificate is that of a new CA, and signs itself. */
  private static KeyedCertificate sign(
      CertificateProfile profile, Instant now, Instant end, @Nullable KeyedCertificate ca) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair keys = generator.generateKeyPair();
      X509v3CertificateBuilder draft =
          new JcaX509v3CertificateBuilder(
              ca == null ? profile.subject() : JcaX500NameUtil.getSubject(ca.certificate()),
              new BigInteger(SERIAL_BITS, RANDOM),
              Date.from(now.minus(SKEW)),
              Date.from(end),
              profile.subject(),
              keys.getPublic());
      JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
      if (ca == null) {
        var id = ids.createSubjectKeyIdentifier(keys.getPublic());
        draft.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        draft.addExtension(
            Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        draft.addExtension(Extension.subjectKeyIdentifier, false, id);
      } else {
        var id = ids.createAuthorityKeyIdentifier(ca.certificate());
        addUsages(profile, draft.addExtension(Extension.authorityKeyIdentifier, false, id));
      }
      PrivateKey signer = ca == null ? keys.getPrivate() : ca.key();
      // the CA of an etcd that has moved in may have a key of RSA
      String algorithm = signer.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
      var signed = draft.build(new JcaContentSignerBuilder(algorithm).build(signer));
      return new KeyedCertificate(
          new JcaX509CertificateConverter().getCertificate(signed), keys.getPrivate());
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("no certificate can be made", e);
    }
  }

  private static void addUsages(CertificateProfile profile, X509v3CertificateBuilder draft)
      throws IOException {
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_clientAuth};
    if (!profile.dnsNames().isEmpty()) {
      purposes = new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    }
    if (!profile.dnsNames().isEmpty() || !profile.ipAddresses().isEmpty()) {
      draft.addExtension(Extension.subjectAlternativeName, false, profile.altNames());
    }
    draft.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    draft.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
  }
}
