package dev.requorum.jetcd;

import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/** Sees which certificates members use. */
public record PresentedCertificates(TlsIdentities identities) {

  private static final int LIMIT_MILLIS = 2000;

  /**
   * The certificate with which a member serves.
   *
   * @param url one of the endpoint's, with a literal address
   * @return empty if it serves in plain text, or if no connection can be made within 2 s
   */
  public Optional<X509Certificate> at(MemberEndpoint endpoint, URI url) {
    try (Socket plain = new Socket()) {
      MemberTls tls = MemberTls.of(identities, endpoint, url).orElse(null);
      if (tls == null) {
        return Optional.empty();
      }
      plain.connect(new InetSocketAddress(url.getHost(), url.getPort()), LIMIT_MILLIS);
      plain.setSoTimeout(LIMIT_MILLIS);
      var sockets = ((JdkSslContext) tls.contexts().http()).context().getSocketFactory();
      try (var socket = (SSLSocket) sockets.createSocket(plain, tls.host(), url.getPort(), true)) {
        return Optional.of((X509Certificate) socket.getSession().getPeerCertificates()[0]);
      }
    } catch (IOException | PortFailure e) {
      return Optional.empty();
    }
  }
}
