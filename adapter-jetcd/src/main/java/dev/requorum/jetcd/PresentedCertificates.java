package dev.requorum.jetcd;

import com.google.common.base.Throwables;
import com.google.common.io.ByteStreams;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ServedCertificates;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** Makes a TLS handshake with a member to see its certificate, and whether it accepts ours. */
public record PresentedCertificates(TlsIdentities identities) implements ServedCertificates {

  private static final int LIMIT_MILLIS = 2000;
  private static final int PEM_LINE = 64;

  private static final Set<CertPathValidatorException.Reason> UNTRUSTED =
      Set.of(PKIXReason.NO_TRUST_ANCHOR, CertPathValidatorException.BasicReason.INVALID_SIGNATURE);

  /**
   * The alerts of a member that does not trust the client's CA. Java sends no certificate if the
   * member names other CAs. Before Go 1.21, the alert is always bad_certificate.
   */
  private static final Pattern REFUSED =
      Pattern.compile("Received fatal alert: (unknown_ca|certificate_required|bad_certificate)");

  /**
   * The certificate with which a member serves.
   *
   * @param url one of the endpoint's, with a literal address
   * @return empty if it serves in plain text, or if no connection can be made within 2 s
   */
  public Optional<X509Certificate> at(MemberEndpoint endpoint, URI url) {
    try (Socket plain = new Socket();
        SSLSocket socket = connect(plain, endpoint, url)) {
      return Optional.of((X509Certificate) socket.getSession().getPeerCertificates()[0]);
    } catch (IOException | PortFailure e) {
      return Optional.empty();
    }
  }

  /**
   * Whether the member and this client accept each other's CA. Unknown if the handshake fails for
   * another cause, such as a certificate that has expired, or takes more than 2 s.
   *
   * @param url one of the endpoint's, with a literal address
   */
  public Fact<Boolean> sharesCa(MemberEndpoint endpoint, URI url) {
    try (Socket plain = new Socket();
        SSLSocket socket = connect(plain, endpoint, url)) {
      socket.startHandshake();
      // In TLS 1.3 a server judges the client after the handshake. It objects before it closes.
      plain.shutdownOutput();
      ByteStreams.exhaust(socket.getInputStream());
      return Fact.known(true);
    } catch (IOException | PortFailure e) {
      return isUnknownCa(e) ? Fact.known(false) : Fact.unknown(url + ": " + e.getMessage());
    }
  }

  private static boolean isUnknownCa(Exception failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof CertPathBuilderException
                    || (cause instanceof CertPathValidatorException invalid
                        && UNTRUSTED.contains(invalid.getReason()))
                    || (cause instanceof SSLException
                        && REFUSED.matcher(String.valueOf(cause.getMessage())).find()));
  }

  private SSLSocket connect(Socket plain, MemberEndpoint endpoint, URI url) throws IOException {
    MemberTls tls =
        MemberTls.of(identities, endpoint, url)
            .orElseThrow(() -> new IOException("it serves in plain text"));
    plain.connect(new InetSocketAddress(url.getHost(), url.getPort()), LIMIT_MILLIS);
    plain.setSoTimeout(LIMIT_MILLIS);
    var sockets = ((JdkSslContext) tls.contexts().http()).context().getSocketFactory();
    return (SSLSocket) sockets.createSocket(plain, tls.host(), url.getPort(), true);
  }

  @Override
  public Optional<String> certificate(MemberEndpoint member, URI url) {
    return at(member, url).map(PresentedCertificates::pem);
  }

  private static String pem(X509Certificate certificate) {
    try {
      String lines =
          Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'})
              .encodeToString(certificate.getEncoded());
      return "-----BEGIN CERTIFICATE-----\n" + lines + "\n-----END CERTIFICATE-----\n";
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a certificate that was received has an encoding", e);
    }
  }
}
