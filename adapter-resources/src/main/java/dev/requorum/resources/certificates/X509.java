package dev.requorum.resources.certificates;

import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.cert.jcajce.JcaX500NameUtil;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;

/** Reads and writes certificates as PEM, in their order, and examines them. */
final class X509 {

  private X509() {}

  /** All certificates of a file; none if it has anything else. */
  static List<X509Certificate> parse(String file) {
    try {
      var bytes = new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8));
      var all = CertificateFactory.getInstance("X.509").generateCertificates(bytes);
      return all.stream().map(X509Certificate.class::cast).toList();
    } catch (GeneralSecurityException e) {
      return List.of();
    }
  }

  /** The distinct certificates of several files. */
  static Set<X509Certificate> parse(Stream<String> files) {
    return files.flatMap(one -> parse(one).stream()).collect(ImmutableSet.toImmutableSet());
  }

  /** Writes certificates, or other PEM objects. */
  static String pem(Collection<?> objects) {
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

  /** Whether one of these CAs signed the certificate. */
  static boolean signed(Set<X509Certificate> cas, X509Certificate certificate) {
    for (X509Certificate ca : cas) {
      try {
        certificate.verify(ca.getPublicKey());
        return true;
      } catch (GeneralSecurityException e) {
        // another CA may have signed it
      }
    }
    return false;
  }

  /** When a third of its time is left. */
  static Instant renewal(X509Certificate certificate) {
    Instant start = certificate.getNotBefore().toInstant();
    Duration life = Duration.between(start, certificate.getNotAfter().toInstant());
    return start.plus(life.multipliedBy(2).dividedBy(3));
  }

  /** The user that etcd takes a client with this certificate for. */
  static Optional<String> commonName(X509Certificate certificate) {
    return Stream.of(JcaX500NameUtil.getSubject(certificate).getRDNs(BCStyle.CN))
        .map(name -> name.getFirst().getValue().toString())
        .findFirst();
  }

  /** Names CAs by their keys, because a CA can be renewed and keep its key. */
  static Set<String> keys(Collection<X509Certificate> cas) {
    return cas.stream()
        .map(ca -> Hashing.sha256().hashBytes(ca.getPublicKey().getEncoded()).toString())
        .collect(ImmutableSet.toImmutableSet());
  }
}
