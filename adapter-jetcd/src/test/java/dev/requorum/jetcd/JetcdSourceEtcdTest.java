package dev.requorum.jetcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.etcd.ClusterUnderTest;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.SourceEtcdContract;
import dev.requorum.ports.move.SourceEtcd;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("SourceEtcd of real etcd processes")
class JetcdSourceEtcdTest extends SourceEtcdContract {
  @Override
  protected ClusterUnderTest healthy(int voters) {
    return new LocalCluster(voters);
  }

  @Override
  protected SourceEtcd source(ClusterUnderTest of) {
    return new JetcdSourceEtcd(((LocalCluster) of).channels);
  }

  @Test
  @DisplayName("A peer is connected if etcd counts one or more connections to it")
  void peerCountedTwice() {
    String page =
        """
        etcd_server_quota_backend_bytes 2.147483648e+09
        etcd_network_active_peers{Local="a",Remote="b"} 2
        etcd_network_active_peers{Local="a",Remote="c"} 0
        """;

    assertThat(JetcdSourceEtcd.metrics(page).value().orElseThrow().peers())
        .containsExactly(MemberId.parse("b"));
  }
}
