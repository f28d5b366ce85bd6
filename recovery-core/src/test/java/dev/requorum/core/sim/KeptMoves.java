package dev.requorum.core.sim;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.MoveRecords;
import java.util.Optional;

/** The record of a simulated move. */
final class KeptMoves implements MoveRecords {
  Optional<MoveRecord> stored = Optional.empty();

  @Override
  public Optional<MoveRecord> load(ClusterRef cluster) {
    return stored;
  }

  @Override
  public boolean replace(ClusterRef cluster, Optional<MoveRecord> seen, MoveRecord next) {
    boolean current = stored.equals(seen);
    stored = current ? Optional.of(next) : stored;
    return current;
  }
}
