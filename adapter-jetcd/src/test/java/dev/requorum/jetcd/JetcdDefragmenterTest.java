package dev.requorum.jetcd;

import dev.requorum.ports.etcd.ClusterUnderTest;
import dev.requorum.ports.etcd.DefragmenterContract;
import org.junit.jupiter.api.DisplayName;

@DisplayName("Defragmentation of a real etcd process")
class JetcdDefragmenterTest extends DefragmenterContract {

  @Override
  protected ClusterUnderTest healthy(int voters) {
    return new LocalCluster(voters);
  }
}
