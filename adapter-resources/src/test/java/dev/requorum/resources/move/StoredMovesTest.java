package dev.requorum.resources.move;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.move.MoveRecords;
import dev.requorum.ports.move.MoveRecordsContract;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;

@DisplayName("MoveRecords in a real API server")
class StoredMovesTest extends MoveRecordsContract {
  private final OperatorWorld world = OperatorWorld.shared();
  @AutoClose private final KubernetesClient operator = world.operator();

  @Override
  protected MoveRecords records() {
    return new StoredMoves(new ApiServer(operator));
  }

  @Override
  protected ClusterRef newCluster() {
    return world.create(world.newNamespace(), "demo", "size: 3").ref();
  }
}
