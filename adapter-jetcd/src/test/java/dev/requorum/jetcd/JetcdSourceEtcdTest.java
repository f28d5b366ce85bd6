package dev.requorum.jetcd;

import dev.requorum.ports.etcd.ClusterUnderTest;
import dev.requorum.ports.etcd.SourceEtcdContract;
import dev.requorum.ports.move.SourceEtcd;
import org.junit.jupiter.api.DisplayName;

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
}
