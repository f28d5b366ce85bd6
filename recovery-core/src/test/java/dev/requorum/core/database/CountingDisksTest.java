package dev.requorum.core.database;

import dev.requorum.ports.disk.DiskMetrics;
import dev.requorum.ports.disk.DiskMetricsContract;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.net.URI;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The fake of the disks' metrics")
class CountingDisksTest extends DiskMetricsContract {
  private static final String MEMBER = "demo-0";

  private final CountingDisks disks = new CountingDisks();

  @Override
  protected DiskMetrics metrics() {
    return disks;
  }

  @Override
  protected MemberEndpoint member() {
    return new MemberEndpoint(MEMBER, URI.create("http://demo-0:2379"));
  }

  @Override
  protected void write() {
    disks.write(MEMBER, 1, 0.004);
    disks.commit(MEMBER, 1, 0.02);
  }

  @Override
  protected void kill() {
    disks.silence(MEMBER);
  }

  @Override
  protected void hang() {
    disks.silence(MEMBER);
  }

  @Override
  protected void start() {
    disks.restart(MEMBER);
  }
}
