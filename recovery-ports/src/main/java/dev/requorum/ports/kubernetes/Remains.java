package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Additions;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.record.Backup;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is left of a cluster after all members lost their data.
 *
 * @param backup the newest one; empty if there is none
 * @param volumes the names of the PersistentVolumes that still exist, by the uids of the claims
 *     that had them first or have them now. A claim may have been deleted, or removed from its
 *     volume
 * @param usedSince the uids of the members' claims that had one of these volumes at any time since
 *     the backup was taken, or may have had it
 * @param copy the name under which a copy of the backup may be found, because backups are stored in
 *     another place by now
 * @param mayBeWrong whether hashes differed when the backup was taken, and no majority confirmed it
 * @param earlier the same for the backup before this one; empty if there is none
 * @param additions holds {@link #baseOfLog} and {@link #releasedDuringLog}
 */
public record Remains(
    Optional<Backup> backup,
    Map<String, String> volumes,
    Set<String> usedSince,
    Optional<String> copy,
    boolean mayBeWrong,
    Optional<Remains> earlier,
    Additions additions) {

  /**
   * The annotation by which a human says that a PersistentVolume has no data that could come back.
   * It is left out then.
   */
  public static final String DATA_LOST = "operator.etcd.io/data-lost";

  private static final Additions.Key<LogBase> BASE_OF_LOG =
      new Additions.Key<>("baseOfLog", LogBase.class);

  private static final Additions.Key<Claims> RELEASED_DURING_LOG =
      new Additions.Key<>("releasedDuringLog", Claims.class);

  private record Claims(Set<String> uids) {}

  /** Creates the remains without additions. */
  public Remains(
      Optional<Backup> backup,
      Map<String, String> volumes,
      Set<String> usedSince,
      Optional<String> copy,
      boolean mayBeWrong,
      Optional<Remains> earlier) {
    this(backup, volumes, usedSince, copy, mayBeWrong, earlier, Additions.none());
  }

  /** Creates the remains with at most one backup, which is in one place. */
  public Remains(Optional<Backup> backup, Map<String, String> volumes, Set<String> usedSince) {
    this(backup, volumes, usedSince, Optional.empty(), false, Optional.empty());
  }

  public Remains {
    volumes = Map.copyOf(volumes);
    usedSince = Set.copyOf(usedSince);
  }

  public static Remains nothing() {
    return new Remains(Optional.empty(), Map.of(), Set.of());
  }

  /**
   * The backup as it was taken, if a restore replays a log onto it and can be ordered {@link
   * RestoreOrder#withoutReplay}.
   */
  public Optional<LogBase> baseOfLog() {
    return additions.get(BASE_OF_LOG);
  }

  public Remains withBaseOfLog(Optional<LogBase> base) {
    return new Remains(
        backup, volumes, usedSince, copy, mayBeWrong, earlier, additions.with(BASE_OF_LOG, base));
  }

  /**
   * The uids of the members' claims that gave up one of these volumes between the backup and the
   * end of its log. They are not in {@link #usedSince}, and matter only if the replay stops early.
   */
  public Set<String> releasedDuringLog() {
    return additions.get(RELEASED_DURING_LOG).map(Claims::uids).orElse(Set.of());
  }

  public Remains withReleasedDuringLog(Set<String> uids) {
    Optional<Claims> claims =
        uids.isEmpty() ? Optional.empty() : Optional.of(new Claims(Set.copyOf(uids)));
    return new Remains(
        backup,
        volumes,
        usedSince,
        copy,
        mayBeWrong,
        earlier,
        additions.with(RELEASED_DURING_LOG, claims));
  }
}
