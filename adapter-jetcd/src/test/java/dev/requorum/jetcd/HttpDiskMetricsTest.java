package dev.requorum.jetcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.disk.DiskMetrics;
import dev.requorum.ports.disk.DiskMetricsContract;
import dev.requorum.ports.etcd.MemberEndpoint;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D07")
@DisplayName("The reader of a real etcd's metrics")
class HttpDiskMetricsTest extends DiskMetricsContract {
  private static final String MEMBER = "m0";

  @AutoClose private final LocalCluster cluster = new LocalCluster(1, "--unsafe-no-fsync=false");

  @Test
  @DisplayName("names the address that it could not read")
  void address() {
    kill();

    assertThat(metrics().times(member()).why())
        .get()
        .asString()
        .contains(member().clientUrl() + "/metrics");
  }

  @Override
  protected DiskMetrics metrics() {
    return new HttpDiskMetrics();
  }

  @Override
  protected MemberEndpoint member() {
    return cluster.endpoint(MEMBER);
  }

  @Override
  protected void write() {
    cluster.put("key", "value");
  }

  @Override
  protected void kill() {
    cluster.kill(MEMBER);
  }

  @Override
  protected void hang() {
    cluster.hang(MEMBER);
  }

  @Override
  protected void start() {
    cluster.start(MEMBER);
    cluster.awaitQuorum(MEMBER);
  }
}
