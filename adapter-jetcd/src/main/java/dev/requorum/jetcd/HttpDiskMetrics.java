package dev.requorum.jetcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskMetrics;
import dev.requorum.ports.disk.DiskTimes;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the histograms of a member's disk from its {@code /metrics}: at its client port, or in
 * plain text at port {@value #PORT_BESIDE_TLS} if it serves clients over TLS.
 */
public final class HttpDiskMetrics implements DiskMetrics {
  /** The port that {@code --listen-metrics-urls} must have for members over TLS. */
  public static final int PORT_BESIDE_TLS = 2381;

  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final int MOST_LINES = 20_000;
  private static final String FSYNC = "wal_fsync";
  private static final Pattern BUCKET =
      Pattern.compile(
          "etcd_disk_(wal_fsync|backend_commit)_duration_seconds_bucket\\{le=\"([^\"]+)\"} (\\S+)");

  @Override
  public Fact<DiskTimes> times(MemberEndpoint member) {
    URI client = member.clientUrl();
    int port = "https".equals(client.getScheme()) ? PORT_BESIDE_TLS : client.getPort();
    URI url = URI.create("http://%s:%d/metrics".formatted(client.getHost(), port));
    try {
      HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout((int) LIMIT.toMillis());
      connection.setReadTimeout((int) LIMIT.toMillis());
      connection.setInstanceFollowRedirects(false);
      try (BufferedReader lines =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8))) {
        return read(lines);
      } finally {
        connection.disconnect();
      }
    } catch (IOException | NumberFormatException e) {
      return Fact.unknown("%s: %s".formatted(url, e));
    }
  }

  /** The metrics come sorted by name, so the rest need not be read. */
  private static Fact<DiskTimes> read(BufferedReader lines) throws IOException {
    SortedMap<Double, Long> fsync = new TreeMap<>();
    SortedMap<Double, Long> commit = new TreeMap<>();
    String line = lines.readLine();
    for (int count = 0; line != null && count < MOST_LINES; count++, line = lines.readLine()) {
      Matcher bucket = BUCKET.matcher(line);
      if (bucket.matches()) {
        double bound =
            bucket.group(2).equals("+Inf")
                ? Double.POSITIVE_INFINITY
                : Double.parseDouble(bucket.group(2));
        (bucket.group(1).equals(FSYNC) ? fsync : commit)
            .put(bound, (long) Double.parseDouble(bucket.group(3)));
      }
      if (fsync.containsKey(Double.POSITIVE_INFINITY)
          && commit.containsKey(Double.POSITIVE_INFINITY)) {
        return Fact.known(
            new DiskTimes(new DiskTimes.Histogram(fsync), new DiskTimes.Histogram(commit)));
      }
    }
    return Fact.unknown("its metrics have no histograms of the disk");
  }
}
