package dev.requorum.ports.restore;

import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Replayed;
import java.time.Instant;
import java.util.Optional;

/**
 * The pod that looks for the data of a request. A cluster has at most one.
 *
 * @param request the id of that request
 */
public record RestoreCheck(
    String uid, String request, Instant createdAt, Optional<String> node, Progress progress) {
  public sealed interface Progress {}

  /**
   * @param trouble what Kubernetes reports as being in the way
   */
  public record Starting(Optional<String> trouble) implements Progress {}

  public record Running() implements Progress {}

  /**
   * @param clusterUid of the cluster that was backed up
   * @param replayed empty if no log continues the backup
   */
  public record Found(Backup backup, String clusterUid, Optional<Replayed> replayed)
      implements Progress {}

  public record Failed(String why) implements Progress {}
}
