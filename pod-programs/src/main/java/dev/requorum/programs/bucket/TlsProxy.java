package dev.requorum.programs.bucket;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Lets OpenDAL use a server whose certificate has a private CA. OpenDAL trusts only public CAs, so
 * it speaks plain HTTP to this proxy, in the same process, and the proxy speaks TLS to the server.
 * Requests are signed for the host that they name, so they stay as they are.
 */
public final class TlsProxy implements AutoCloseable {

  /** Where OpenDAL finds it: the value of {@code HTTP_PROXY} in the process's environment. */
  public static final URI URL = URI.create(TaskPaths.TLS_PROXY);

  private static final String TLS = "https:";
  private static final String PLAIN = "http:";

  private static final int NO_BODY = -1;
  private static final int OF_UNKNOWN_LENGTH = 0;

  private final SSLSocketFactory trusting;
  private final Proxy onward = proxy(Strings.nullToEmpty(System.getenv("HTTPS_PROXY")));
  private final HttpServer server;

  /** Starts it, given a file of the CAs to trust. */
  TlsProxy(Path authority) {
    try {
      trusting = trusting(authority);
      server = HttpServer.create(new InetSocketAddress(URL.getHost(), URL.getPort()), 0);
    } catch (GeneralSecurityException | IOException e) {
      String words =
          "the CA of the bucket cannot be used (%s): check ca.crt in the Secret of s3.caSecret";
      throw new BackupFailure(words.formatted(e.getMessage()), e);
    }
    server.createContext("/", this::forward);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }

  /**
   * Returns the file of private CAs if {@code SSL_CERT_FILE} names one, {@code HTTP_PROXY} names
   * this proxy, and the endpoint uses TLS. Then it changes the endpoint in these options of OpenDAL
   * to plain HTTP. A webhook may set {@code SSL_CERT_FILE} alone, which must not turn TLS off.
   */
  static Optional<Path> redirect(Map<String, String> options) {
    String authority = System.getenv("SSL_CERT_FILE");
    String endpoint = options.getOrDefault("endpoint", "");
    boolean proxied = URL.toString().equals(System.getenv("HTTP_PROXY"));
    if (authority == null || !proxied || !endpoint.startsWith(TLS)) {
      return Optional.empty();
    }
    options.put("endpoint", endpoint.replaceFirst(TLS, PLAIN));
    return Optional.of(Path.of(authority));
  }

  private static Proxy proxy(String given) {
    URI url = URI.create(given);
    int port = url.getPort() < 0 ? 80 : url.getPort();
    return given.isEmpty()
        ? Proxy.NO_PROXY
        : new Proxy(Proxy.Type.HTTP, new InetSocketAddress(url.getHost(), port));
  }

  private static SSLSocketFactory trusting(Path authority)
      throws GeneralSecurityException, IOException {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    try (InputStream pem = Files.newInputStream(authority)) {
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        trusted.setCertificateEntry("ca-" + trusted.size(), one);
      }
    }
    if (trusted.size() == 0) {
      throw new KeyStoreException("it has no certificate");
    }
    var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, managers.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  private void forward(HttpExchange exchange) throws IOException {
    try (exchange) {
      URI asked = URI.create(exchange.getRequestURI().toString().replaceFirst(PLAIN, TLS));
      var connection = (HttpsURLConnection) asked.toURL().openConnection(onward);
      connection.setSSLSocketFactory(trusting);
      connection.setInstanceFollowRedirects(false);
      try {
        send(exchange, connection);
      } catch (IOException e) {
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_GATEWAY, OF_UNKNOWN_LENGTH);
        exchange.getResponseBody().write(inWords(e).getBytes(StandardCharsets.UTF_8));
        return;
      }
      answer(connection, exchange);
    }
  }

  private static void send(HttpExchange exchange, HttpURLConnection connection) throws IOException {
    connection.setRequestMethod(exchange.getRequestMethod());
    for (var header : exchange.getRequestHeaders().entrySet()) {
      header.getValue().forEach(value -> connection.addRequestProperty(header.getKey(), value));
    }
    String length = exchange.getRequestHeaders().getFirst("Content-Length");
    if (length != null) {
      connection.setDoOutput(true);
      connection.setFixedLengthStreamingMode(Long.parseLong(length));
      try (OutputStream out = connection.getOutputStream()) {
        exchange.getRequestBody().transferTo(out);
      }
    }
    connection.getResponseCode();
  }

  /** In OpenDAL's words, so that {@link BucketErrors} understands both. */
  private static String inWords(IOException e) {
    String why = (e instanceof UnknownHostException ? "unknown host " : "") + e.getMessage();
    return e instanceof SSLException
        ? "invalid peer certificate: " + why.replaceFirst(".*: ", "")
        : "error sending request for url: " + why;
  }

  private static void answer(HttpURLConnection connection, HttpExchange exchange)
      throws IOException {
    int status = connection.getResponseCode();
    Maps.filterKeys(connection.getHeaderFields(), name -> name != null)
        .forEach(exchange.getResponseHeaders()::put);
    boolean failed = status >= HttpURLConnection.HTTP_BAD_REQUEST;
    try (InputStream body = failed ? connection.getErrorStream() : connection.getInputStream()) {
      long length = connection.getContentLengthLong();
      if (body == null || length == 0) {
        exchange.sendResponseHeaders(status, NO_BODY);
        return;
      }
      exchange.sendResponseHeaders(status, Math.max(length, OF_UNKNOWN_LENGTH));
      body.transferTo(exchange.getResponseBody());
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
