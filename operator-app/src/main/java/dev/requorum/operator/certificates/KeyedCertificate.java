package dev.requorum.operator.certificates;

import dev.requorum.jetcd.TlsIdentity;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/** A certificate with its private key. */
record KeyedCertificate(X509Certificate certificate, PrivateKey key) {

  /** Empty unless both are PEM, and the key is PKCS#8. */
  static Optional<KeyedCertificate> parse(TlsIdentity pem) {
    List<X509Certificate> chain = Pem.certificates(pem.certificate());
    try (PemReader reader = new PemReader(new StringReader(pem.key()))) {
      PemObject key = reader.readPemObject();
      if (chain.isEmpty() || key == null) {
        return Optional.empty();
      }
      KeyFactory keys = KeyFactory.getInstance(chain.get(0).getPublicKey().getAlgorithm());
      PrivateKey parsed = keys.generatePrivate(new PKCS8EncodedKeySpec(key.getContent()));
      return Optional.of(new KeyedCertificate(chain.get(0), parsed));
    } catch (IOException | GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /** Both as PEM, without trusted CAs. */
  TlsIdentity pem() {
    PemObject pkcs8 = new PemObject("PRIVATE KEY", key.getEncoded());
    return new TlsIdentity(Pem.of(List.of(certificate)), Pem.of(List.of(pkcs8)), "");
  }

  /** Leaves out the key. */
  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().toString();
  }
}
