package dev.requorum.core.sim;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupPods;
import dev.requorum.ports.backup.BackupPodsContract;
import dev.requorum.ports.backup.BackupWorld;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The simulated pods of backups keep the contract of their port")
class BackupTriesTest extends BackupPodsContract implements BackupWorld {

  private final World world = Sandbox.of(1).world;

  @Override
  protected BackupWorld world() {
    return this;
  }

  @Override
  public BackupPods pods() {
    return world.tries;
  }

  @Override
  public ClusterRef cluster() {
    return World.CLUSTER;
  }

  @Override
  public BackupPlace place() {
    return world.buckets.current;
  }

  @Override
  public void refusePods() {
    world.kube.refusesPods = true;
  }

  @Override
  public void succeed() {
    world.pass(Duration.ofSeconds(10));
  }

  @Override
  public void fail() {
    world.buckets.vanish();
    world.pass(Duration.ofSeconds(10));
  }

  @Override
  public void evict() {
    world.second();
    world.tries.evict();
  }
}
