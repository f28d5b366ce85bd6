package dev.requorum.jetcd;

import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskMetrics;
import dev.requorum.ports.disk.DiskTimes;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.util.Optional;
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

  private static final String FSYNC = "wal_fsync";
  private static final Pattern BUCKET =
      Pattern.compile(
          "etcd_disk_(wal_fsync|backend_commit)_duration_seconds_bucket\\{le=\"([^\"]+)\"} (\\S+)");

  @Override
  public Fact<DiskTimes> times(MemberEndpoint member) {
    SortedMap<Double, Long> fsync = new TreeMap<>();
    SortedMap<Double, Long> commit = new TreeMap<>();
    return MetricsPage.read(
        member,
        "histograms of the disk",
        line -> {
          Matcher bucket = BUCKET.matcher(line);
          if (bucket.matches()) {
            double bound =
                bucket.group(2).equals("+Inf")
                    ? Double.POSITIVE_INFINITY
                    : Double.parseDouble(bucket.group(2));
            (bucket.group(1).equals(FSYNC) ? fsync : commit)
                .put(bound, (long) Double.parseDouble(bucket.group(3)));
          }
          return fsync.containsKey(Double.POSITIVE_INFINITY)
                  && commit.containsKey(Double.POSITIVE_INFINITY)
              ? Optional.of(
                  new DiskTimes(new DiskTimes.Histogram(fsync), new DiskTimes.Histogram(commit)))
              : Optional.empty();
        });
  }
}
