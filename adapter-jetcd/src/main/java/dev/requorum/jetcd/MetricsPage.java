package dev.requorum.jetcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads a member's {@code /metrics}: at its client port, or in plain text at port {@value
 * HttpDiskMetrics#PORT_BESIDE_TLS} if it serves clients over TLS.
 */
final class MetricsPage {

  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final int MOST_LINES = 20_000;

  private MetricsPage() {}

  /**
   * Gives line after line to the reader, until that has a result. The metrics come sorted by name,
   * so the rest need not be read.
   */
  static <T> Fact<T> read(
      MemberEndpoint member, String wanted, Function<String, Optional<T>> reader) {
    URI client = member.clientUrl();
    int port =
        "https".equals(client.getScheme()) ? HttpDiskMetrics.PORT_BESIDE_TLS : client.getPort();
    URI url = URI.create("http://%s:%d/metrics".formatted(client.getHost(), port));
    try {
      HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout((int) LIMIT.toMillis());
      connection.setReadTimeout((int) LIMIT.toMillis());
      connection.setInstanceFollowRedirects(false);
      try (BufferedReader page =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8))) {
        return page.lines()
            .limit(MOST_LINES)
            .map(reader)
            .flatMap(Optional::stream)
            .findFirst()
            .map(Fact::known)
            .orElseGet(() -> Fact.unknown("its metrics have no " + wanted));
      } finally {
        connection.disconnect();
      }
    } catch (IOException | UncheckedIOException | NumberFormatException e) {
      return Fact.unknown("%s: %s".formatted(url, e));
    }
  }
}
