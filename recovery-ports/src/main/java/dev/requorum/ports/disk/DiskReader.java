package dev.requorum.ports.disk;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import java.util.List;

/**
 * Reads the volumes of members, whether their etcd runs or not. It never writes to a volume. A
 * reading keeps its result until it is discarded.
 *
 * <p>Each action is idempotent. A failure throws a {@link dev.requorum.ports.PortFailure}.
 */
public interface DiskReader {
  /** Finds the cluster's readings, under way or finished. */
  Fact<List<DiskReading>> find(ClusterRef cluster);

  /**
   * Starts a reading. Succeeds if there is one with this stamp. Refused if the member's claim is
   * not that of the order or is marked for deletion, or if etcd keeps data outside of that
   * directory.
   */
  Outcome start(ClusterRef cluster, ReadOrder order);

  /** Ends a reading in any state, and forgets it. Succeeds if there is none. */
  Outcome discard(ClusterRef cluster, DiskReading reading);
}
