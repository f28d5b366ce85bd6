package dev.requorum.e2e.world;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The PEM files of a server's certificate, which is its own authority. */
public record ServerCertificate(Path certificate, Path key) {

  /** Writes NAME.crt and NAME.key, for localhost and these IP addresses. */
  @SuppressWarnings("JavaUtilDate") // BouncyCastle takes no Instant.
  public static ServerCertificate make(Path directory, String name, List<String> addresses) {
    List<GeneralName> names = Lists.newArrayList(new GeneralName(GeneralName.dNSName, "localhost"));
    addresses.forEach(address -> names.add(new GeneralName(GeneralName.iPAddress, address)));
    X500Name subject = new X500Name("CN=" + name);
    Date end = Date.from(Instant.now().plus(Duration.ofDays(30)));
    try {
      KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
      var certificate =
          new JcaX509v3CertificateBuilder(
                  subject, BigInteger.ONE, new Date(), end, subject, keys.getPublic())
              .addExtension(Extension.basicConstraints, false, new BasicConstraints(true))
              .addExtension(
                  Extension.subjectAlternativeName,
                  false,
                  new GeneralNames(names.toArray(GeneralName[]::new)))
              .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
      return new ServerCertificate(
          write(directory.resolve(name + ".crt"), certificate),
          write(directory.resolve(name + ".key"), new JcaPKCS8Generator(keys.getPrivate(), null)));
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new WorldException("cannot make certificate " + name, e);
    }
  }

  private static Path write(Path file, Object content) throws IOException {
    try (JcaPEMWriter pem = new JcaPEMWriter(Files.newBufferedWriter(file))) {
      pem.writeObject(content);
    }
    return file;
  }
}
