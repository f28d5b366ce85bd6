package dev.requorum.e2e.scenario.tls;

import dev.requorum.e2e.fixture.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Replaces the certificates of a cluster by others that say the same, but end at another time.
 *
 * @param authority the Secret of the CA that signs them
 */
record ShortCertificates(TestCluster cluster, Secret authority) {

  ShortCertificates(TestCluster cluster) {
    this(cluster, cluster.certificate("ca").require());
  }

  /** They began a year before that. */
  void expireAt(Instant end) throws IOException, OperatorCreationException {
    var ca = new JcaPEMKeyConverter().getPrivateKey((PrivateKeyInfo) read(authority, "tls.key"));
    for (String use : List.of("server", "peer", "client")) {
      var old = (X509CertificateHolder) read(cluster.certificate(use).require(), "tls.crt");
      var shorter =
          new X509v3CertificateBuilder(
              old.getIssuer(),
              old.getSerialNumber(),
              Date.from(end.minus(Duration.ofDays(365))),
              Date.from(end),
              old.getSubject(),
              old.getSubjectPublicKeyInfo());
      for (var extension : old.getExtensions().getExtensionOIDs()) {
        shorter.addExtension(old.getExtension(extension));
      }
      StringWriter pem = new StringWriter();
      try (JcaPEMWriter writer = new JcaPEMWriter(pem)) {
        writer.writeObject(shorter.build(new JcaContentSignerBuilder("SHA256withECDSA").build(ca)));
      }
      cluster
          .certificate(use)
          .accept(secret -> secret.getStringData().put("tls.crt", pem.toString()));
    }
  }

  private static Object read(Secret secret, String key) throws IOException {
    byte[] pem = Base64.getDecoder().decode(secret.getData().get(key));
    return new PEMParser(new StringReader(new String(pem, StandardCharsets.UTF_8))).readObject();
  }
}
