package dev.requorum.core.sim;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.move.MoveRecords;
import dev.requorum.ports.move.MoveRecordsContract;
import org.junit.jupiter.api.DisplayName;

@DisplayName("MoveRecords of the simulator")
class KeptMovesTest extends MoveRecordsContract {
  @Override
  protected MoveRecords records() {
    return new KeptMoves();
  }

  @Override
  protected ClusterRef newCluster() {
    return World.CLUSTER;
  }
}
