package dev.requorum.ports.record;

import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports what a recovery kept and may have lost. Written once per incident. If that incident is
 * {@link Incident#abandoned abandoned}, its new directory was lost unseen, and the revision is the
 * planned one.
 *
 * @param survivor the survivor's member id before the rebuild
 * @param retainedRevision the survivor's newest revision, without the revision bump; if it could
 *     not be asked before the rebuild, the newest that it is proven to have had
 * @param raftIndex the committed raft index that the survivor had; 0 if it could not be asked
 * @param lostAtLeast how many acknowledged revisions are lost for certain: a member was seen that
 *     far ahead of the kept data. More may be lost
 * @param lastSeen every voter as it was last seen before the loss, sorted by name
 * @param clusterBefore empty if it was never seen
 * @param clusterAfter differs from before if and only if a restore created a new cluster
 * @param revisionBump how much the revision was raised: existing keys keep their revisions, and the
 *     next write is at least that much higher
 * @param original the location of the survivor's data from before the rebuild
 * @param message a summary for a human
 */
public record DataLoss(
    MemberId survivor,
    long retainedRevision,
    long raftIndex,
    Instant recoveredAt,
    long lostAtLeast,
    List<LastSeen> lastSeen,
    Optional<ClusterId> clusterBefore,
    Optional<ClusterId> clusterAfter,
    long revisionBump,
    Optional<String> original,
    String message) {

  /** Creates a report with only the survivor's values. */
  public DataLoss(
      MemberId survivor,
      long retainedRevision,
      long raftIndex,
      Instant recoveredAt,
      String message) {
    this(
        survivor,
        retainedRevision,
        raftIndex,
        recoveredAt,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        0,
        Optional.empty(),
        message);
  }

  public DataLoss {
    lastSeen = List.copyOf(lastSeen);
  }
}
