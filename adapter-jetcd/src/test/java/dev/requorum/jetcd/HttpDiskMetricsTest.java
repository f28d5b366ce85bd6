package dev.requorum.jetcd;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.disk.DiskTimes;
import java.util.Collections;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D07")
@DisplayName("The disk's figures of a real etcd")
class HttpDiskMetricsTest {
  @Test
  @DisplayName("count its commits, and are unknown once the member is down")
  void counts() {
    try (LocalCluster cluster = new LocalCluster(1)) {
      HttpDiskMetrics metrics = new HttpDiskMetrics();
      DiskTimes before = metrics.times(cluster.endpoint("m0")).value().orElseThrow();

      cluster.put("key", "value");

      eventually(
          "a commit",
          LocalCluster.WAIT_MAX,
          () -> metrics.times(cluster.endpoint("m0")).value().orElseThrow(),
          now -> all(now.commit()) > all(before.commit()));
      assertThat(all(before.fsync())).isPositive();

      cluster.kill("m0");
      assertThat(metrics.times(cluster.endpoint("m0")).why()).get().asString().contains("/metrics");
    }
  }

  private static long all(DiskTimes.Histogram times) {
    return Collections.max(times.atMost().values());
  }
}
