package dev.requorum.jetcd;

import dev.requorum.ports.etcd.ClusterUnderTest;
import dev.requorum.ports.etcd.DowngradeContract;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The downgrade of a real etcd process")
class JetcdDowngradeTest extends DowngradeContract {

  @Override
  protected ClusterUnderTest healthy(int voters) {
    return new LocalCluster(voters);
  }
}
