package dev.requorum.resources.move;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.MoveRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.MoveStatus;
import java.util.Optional;

/** Keeps the record of a move in {@code status.move}. */
record StoredMoves(ApiServer api) implements MoveRecords {
  @Override
  public Optional<MoveRecord> load(ClusterRef cluster) {
    return read(cluster).move();
  }

  @Override
  public boolean replace(ClusterRef cluster, Optional<MoveRecord> seen, MoveRecord next) {
    EtcdCluster live = read(cluster);
    String patch = new JsonPatch().set("/status/move", MoveStatus.of(next)).lockedTo(live);
    return live.move().equals(seen)
        && api.unlessOvertaken(
                "write status.move of EtcdCluster " + cluster,
                () ->
                    ApiServer.resource(api.client(), live)
                        .subresource("status")
                        .patch(JsonPatch.CONTEXT, patch))
            .isPresent();
  }

  private EtcdCluster read(ClusterRef cluster) {
    return api.find(EtcdCluster.class, cluster.namespace(), cluster.name())
        .orElseThrow(() -> new PortFailure("read EtcdCluster " + cluster, "it does not exist"));
  }
}
