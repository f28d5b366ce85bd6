package dev.requorum.core.restore;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.core.database.Quota;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.quorum.VoterUrls;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.keys.KeyPod;
import dev.requorum.ports.task.Moment;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What one request for keys is decided on.
 *
 * @param id of the request. One that is created again has another
 * @param approval the hash that a human has put on the cluster
 */
public record KeyRestoreObservation(
    String id,
    Moment moment,
    Instant createdAt,
    KeyRestoreRecord record,
    Optional<KeyPod> pod,
    Optional<String> approval,
    String clusterUid,
    Quota quota,
    Optional<LogRecord> log,
    Turn turn) {

  /** Changes with each rebuild, and if the cluster is created again. */
  public String timeline() {
    return SegmentName.timeline(
        turn.observation().goal().cluster(), clusterUid, turn.record().lastKnown().dataDirectory());
  }

  /** The client URLs of the voters by their names, the leader first. */
  public Map<String, URI> members() {
    return VoterUrls.of(turn.observation().goal(), turn.assessment());
  }
}
