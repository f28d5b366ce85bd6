package dev.requorum.core.sim;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.backup.LogPods;
import dev.requorum.ports.backup.LogPodsContract;
import dev.requorum.ports.backup.LogWorld;
import dev.requorum.ports.etcd.ClusterId;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The simulated pods of logs keep the contract of their port")
class LogShippersTest extends LogPodsContract implements LogWorld {

  private final World world = Sandbox.of(1).world;

  @Override
  protected LogWorld world() {
    return this;
  }

  @Override
  public LogPods pods() {
    return world.shippers;
  }

  @Override
  public ClusterRef cluster() {
    return World.CLUSTER;
  }

  @Override
  public ClusterId clusterId() {
    return world.leaders().get(0).data.cluster;
  }

  @Override
  public void refusePods() {
    world.kube.refusesPods = true;
  }

  @Override
  public long run() {
    world.second();
    return world.leaders().get(0).data.revision;
  }

  @Override
  public void fail() {
    world.shippers.kill();
    world.second();
  }

  @Override
  public void endLog() {
    world.shippers.overtake();
    world.second();
  }

  @Override
  public void silence() {
    world.net.partition(1 << world.shippers.machine().orElseThrow().place, Network.PLACES);
  }

  @Override
  public void move() {
    world.buckets.current = Buckets.place(1);
  }
}
