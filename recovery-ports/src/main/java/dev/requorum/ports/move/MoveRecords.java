package dev.requorum.ports.move;

import dev.requorum.ports.ClusterRef;
import java.util.Optional;

/**
 * Stores the record of a move. A request that fails is a {@link dev.requorum.ports.PortFailure}.
 */
public interface MoveRecords {
  /** Reads the newest record; empty if no move was approved. */
  Optional<MoveRecord> load(ClusterRef cluster);

  /**
   * Stores the next record, but only in the place of the one that was seen.
   *
   * @return false if nothing was stored: load it again
   */
  boolean replace(ClusterRef cluster, Optional<MoveRecord> seen, MoveRecord next);
}
