package dev.requorum.ports.disk;

import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberEndpoint;

/** Asks members how fast their disks are. */
public interface DiskMetrics {
  /** The times since the member's start. It returns within seconds, and never throws. */
  Fact<DiskTimes> times(MemberEndpoint member);
}
