package dev.requorum.ports.backup;

import dev.requorum.ports.record.Backup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A backup that was restored once, and then stored.
 *
 * @param backup its name is the path of its file
 * @param place empty if an earlier release stored it, which recorded none
 * @param etcdVersion the version that restored it
 * @param databaseBytes its size once it is unpacked; empty if an earlier release stored it
 * @param keySecret the Secret that had its key when it was made; empty if it is not encrypted
 * @param timeline as in its {@link BackupOrder}
 * @param logProof empty if it was not to prove the log
 */
public record StoredBackup(
    Backup backup,
    Optional<BackupPlace> place,
    String etcdVersion,
    long fileBytes,
    OptionalLong databaseBytes,
    Comparison comparison,
    Optional<String> keySecret,
    Optional<String> timeline,
    Optional<LogProof> logProof) {
  /** Creates one that was not to prove the log. */
  public StoredBackup(
      Backup backup,
      Optional<BackupPlace> place,
      String etcdVersion,
      long fileBytes,
      OptionalLong databaseBytes,
      Comparison comparison,
      Optional<String> keySecret,
      Optional<String> timeline) {
    this(
        backup,
        place,
        etcdVersion,
        fileBytes,
        databaseBytes,
        comparison,
        keySecret,
        timeline,
        Optional.empty());
  }

  /** Creates one that is not encrypted, and that no log continues. */
  public StoredBackup(
      Backup backup,
      Optional<BackupPlace> place,
      String etcdVersion,
      long fileBytes,
      OptionalLong databaseBytes,
      Comparison comparison) {
    this(
        backup,
        place,
        etcdVersion,
        fileBytes,
        databaseBytes,
        comparison,
        Optional.empty(),
        Optional.empty());
  }

  /**
   * What the comparison of its data with that of the voters found.
   *
   * @param notCompared why no majority confirmed its data; empty if one did
   * @param mayBeWrong whether it was not compared, and hashes differed
   * @param corruptMembers the voters whose data differed from that of the majority
   */
  public record Comparison(
      Optional<String> notCompared, boolean mayBeWrong, List<String> corruptMembers) {

    /** All voters that answered agreed, and they were a majority. */
    public static final Comparison AGREED = new Comparison(Optional.empty(), false, List.of());

    public Comparison {
      corruptMembers = List.copyOf(corruptMembers);
    }
  }

  /** Whether it is known to be in another place than this one. */
  public boolean isOutside(BackupPlace other) {
    return place.filter(own -> !own.isAt(other)).isPresent();
  }

  public StoredBackup at(BackupPlace other) {
    return new StoredBackup(
        backup,
        Optional.of(other),
        etcdVersion,
        fileBytes,
        databaseBytes,
        comparison,
        keySecret,
        timeline,
        logProof);
  }
}
