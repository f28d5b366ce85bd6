package dev.requorum.operator.certificates;

import com.google.common.collect.ImmutableSet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;

/** Reads and writes certificates as PEM, and keeps their order. */
final class Pem {

  private Pem() {}

  /** All certificates of a file; none if it has anything else. */
  static List<X509Certificate> certificates(String file) {
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)))
          .stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (GeneralSecurityException e) {
      return List.of();
    }
  }

  /** The distinct certificates of several files. */
  static Set<X509Certificate> certificates(Stream<String> files) {
    return files.flatMap(one -> certificates(one).stream()).collect(ImmutableSet.toImmutableSet());
  }

  /** Writes certificates, or {@link PemObject}s. */
  static String of(Collection<?> objects) {
    StringWriter text = new StringWriter();
    try (var writer = new JcaPEMWriter(text)) {
      for (Object object : objects) {
        writer.writeObject(object);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
