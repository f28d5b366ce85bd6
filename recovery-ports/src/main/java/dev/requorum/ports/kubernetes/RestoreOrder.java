package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Additions;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A request for a new data directory beside that of a stopped member.
 *
 * @param survivor the member's name, also its pod's
 * @param volumeUid the claim with its data; empty text if a claim is to be made for a backup
 * @param from the name of the directory with its data; empty for the volume's top directory
 * @param directory the name of the directory to create, which was never written to
 * @param newCluster what the member's database is restored as; empty if its data is copied as it is
 * @param backup the name of the backup to restore; empty to use the member's data
 * @param drains whether the entries that only the member's log has are kept, too. {@link
 *     RestoreView#drains} says whether that is done
 * @param longestSession leases with a TTL up to this end before the member serves from the new
 *     directory. {@link RestoreView#endedSessions} says whether that is done
 * @param timeline that of the continuous log from which the member's data is topped up. {@link
 *     RestoreView#topsUp} says whether that is tried
 * @param upToRevision the restore fails unless the backup and its log give exactly this revision;
 *     empty for as much as they have
 * @param additions holds {@link #loginsRevokedAt} and {@link #replays}
 */
public record RestoreOrder(
    String survivor,
    String volumeUid,
    Optional<String> from,
    String directory,
    Optional<NewCluster> newCluster,
    Optional<String> backup,
    boolean drains,
    Optional<Duration> longestSession,
    Optional<String> timeline,
    OptionalLong upToRevision,
    Additions additions) {

  private static final Additions.Key<String> LOGINS_REVOKED_AT =
      new Additions.Key<>("loginsRevokedAt", String.class);
  private static final Additions.Key<Boolean> REPLAYS =
      new Additions.Key<>("replays", Boolean.class);

  /** Creates an order without additions. */
  public RestoreOrder(
      String survivor,
      String volumeUid,
      Optional<String> from,
      String directory,
      Optional<NewCluster> newCluster,
      Optional<String> backup,
      boolean drains,
      Optional<Duration> longestSession,
      Optional<String> timeline,
      OptionalLong upToRevision) {
    this(
        survivor,
        volumeUid,
        from,
        directory,
        newCluster,
        backup,
        drains,
        longestSession,
        timeline,
        upToRevision,
        Additions.none());
  }

  /** Creates an order for all that its source has, and no more. */
  public RestoreOrder(
      String survivor,
      String volumeUid,
      Optional<String> from,
      String directory,
      Optional<NewCluster> newCluster,
      Optional<String> backup,
      boolean drains,
      Optional<Duration> longestSession) {
    this(
        survivor,
        volumeUid,
        from,
        directory,
        newCluster,
        backup,
        drains,
        longestSession,
        Optional.empty(),
        OptionalLong.empty());
  }

  /** Creates an order that keeps all leases. */
  public RestoreOrder(
      String survivor,
      String volumeUid,
      Optional<String> from,
      String directory,
      Optional<NewCluster> newCluster,
      Optional<String> backup,
      boolean drains) {
    this(survivor, volumeUid, from, directory, newCluster, backup, drains, Optional.empty());
  }

  /** Creates an order that does not drain. */
  public RestoreOrder(
      String survivor,
      String volumeUid,
      Optional<String> from,
      String directory,
      Optional<NewCluster> newCluster,
      Optional<String> backup) {
    this(survivor, volumeUid, from, directory, newCluster, backup, false);
  }

  /** Creates an order for the member's own data. */
  public RestoreOrder(
      String survivor,
      String volumeUid,
      Optional<String> from,
      String directory,
      Optional<NewCluster> newCluster) {
    this(survivor, volumeUid, from, directory, newCluster, Optional.empty());
  }

  /**
   * A new cluster with only that member.
   *
   * @param token makes the cluster id differ from all earlier ones
   * @param peerUrl where joining members reach the member
   * @param revisionBump by how much the revision is raised, 1 or more; all earlier revisions count
   *     as compacted
   */
  public record NewCluster(String token, URI peerUrl, long revisionBump) {

    public NewCluster {
      if (revisionBump < 1) {
        throw new IllegalArgumentException("revisionBump must be 1 or more, not " + revisionBump);
      }
    }
  }

  public RestoreOrder {
    if (backup.isPresent() && newCluster.isEmpty()) {
      throw new IllegalArgumentException("a backup becomes a new cluster");
    }
    if (timeline.isPresent() && (backup.isPresent() || newCluster.isEmpty())) {
      throw new IllegalArgumentException("only a restore of the member's own data is topped up");
    }
    if (from.equals(Optional.of(directory))) {
      throw new IllegalArgumentException("nothing is restored into itself: " + directory);
    }
  }

  public RestoreOrder withoutDraining() {
    return new RestoreOrder(
        survivor,
        volumeUid,
        from,
        directory,
        newCluster,
        backup,
        false,
        longestSession,
        timeline,
        upToRevision,
        additions);
  }

  public RestoreOrder keepingLeases() {
    return new RestoreOrder(
        survivor,
        volumeUid,
        from,
        directory,
        newCluster,
        backup,
        drains,
        Optional.empty(),
        timeline,
        upToRevision,
        additions);
  }

  public RestoreOrder withoutTopUp() {
    return new RestoreOrder(
        survivor,
        volumeUid,
        from,
        directory,
        newCluster,
        backup,
        drains,
        longestSession,
        Optional.empty(),
        upToRevision,
        additions);
  }

  /**
   * The logins that a rotation took back at this time (RFC 3339) are removed from the new
   * directory, if the backup still has them. Empty if all logins stay.
   */
  public Optional<String> loginsRevokedAt() {
    return additions.get(LOGINS_REVOKED_AT);
  }

  public RestoreOrder withLoginsRevokedAt(Optional<String> time) {
    return with(additions.with(LOGINS_REVOKED_AT, time));
  }

  /** Whether the log that continues the backup is replayed. If not, none of its files is read. */
  public boolean replays() {
    return additions.get(REPLAYS).orElse(true);
  }

  public RestoreOrder withoutReplay() {
    return with(additions.with(REPLAYS, Optional.of(false)));
  }

  private RestoreOrder with(Additions next) {
    return new RestoreOrder(
        survivor,
        volumeUid,
        from,
        directory,
        newCluster,
        backup,
        drains,
        longestSession,
        timeline,
        upToRevision,
        next);
  }
}
