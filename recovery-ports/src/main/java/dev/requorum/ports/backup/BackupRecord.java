package dev.requorum.ports.backup;

import dev.requorum.ports.record.Backup;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * What an operator remembers of a cluster's backups, so that another one can continue.
 *
 * @param backups those that a rebuild can use, the newest first
 * @param nextAt when the next one is due; empty if none is planned
 * @param failures how many tries failed since the newest backup
 * @param failure why the last try failed, or why it could not delete old backups
 * @param lastTry the uid of the last try whose result is in this record
 */
public record BackupRecord(
    List<StoredBackup> backups,
    Optional<Instant> nextAt,
    int failures,
    Optional<String> failure,
    Optional<String> lastTry) {

  private static final String COPY = "copy:";

  /**
   * A file that a rebuild fetches.
   *
   * @param place empty for the place where backups are stored now
   * @param databaseBytes its size once it is unpacked, if that is known
   */
  public record Source(String file, Optional<BackupPlace> place, OptionalLong databaseBytes) {}

  public BackupRecord {
    backups = List.copyOf(backups);
  }

  public static BackupRecord empty() {
    return new BackupRecord(List.of(), Optional.empty(), 0, Optional.empty(), Optional.empty());
  }

  public Optional<StoredBackup> newest() {
    return backups.stream().findFirst();
  }

  /** Whether the time for the next backup has come, or none is planned. */
  public boolean isDue(Instant now) {
    return !now.isBefore(nextAt.orElse(now));
  }

  public BackupRecord withBackups(List<StoredBackup> newestFirst) {
    return new BackupRecord(newestFirst, nextAt, failures, failure, lastTry);
  }

  public BackupRecord dueAt(Instant next) {
    return new BackupRecord(backups, Optional.of(next), failures, failure, lastTry);
  }

  /**
   * Names the copies that backups in other places may have in the current one.
   *
   * @return the name of each copy, by the name of its backup
   */
  public Map<String, String> copies(BackupPlace current) {
    return backups.stream()
        .filter(one -> one.isOutside(current))
        .map(one -> one.backup().name())
        .distinct()
        .collect(Collectors.toMap(name -> name, COPY::concat));
  }

  /**
   * The Secret that had the key of a backup or its copy; empty if it is unknown or not encrypted.
   */
  public Optional<String> keySecret(String name) {
    return stored(source(name).file()).flatMap(StoredBackup::keySecret);
  }

  /** The backups that a log may continue, by their names: these, and the one before the chain. */
  public Map<String, LogBase> basesOfLogs(Optional<LogRecord.Chain> chain) {
    return basesOfLogs(
        chain,
        chain.flatMap(LogRecord.Chain::start).flatMap(LogRecord.Start::former).stream().toList());
  }

  /**
   * The backups that a log may continue, by their names.
   *
   * @param offered what a rebuild can start from. This record may have dropped some of them, such
   *     as the one that a cluster went back to. Only the bucket then says whether it has a log
   */
  public Map<String, LogBase> basesOfLogs(Optional<LogRecord.Chain> chain, List<Backup> offered) {
    Map<String, LogBase> bases = new HashMap<>();
    for (StoredBackup one : backups) {
      one.timeline()
          .ifPresent(
              timeline ->
                  bases.putIfAbsent(one.backup().name(), new LogBase(one.backup(), timeline)));
    }
    String timeline = chain.map(LogRecord.Chain::timeline).orElse("unknown");
    boolean hadLog = chain.isPresent() || !bases.isEmpty();
    offered.stream()
        .filter(one -> hadLog || stored(one.name()).isEmpty())
        .forEach(one -> bases.putIfAbsent(one.name(), new LogBase(one.withoutLog(), timeline)));
    return bases;
  }

  private Optional<StoredBackup> stored(String file) {
    return backups.stream().filter(one -> one.backup().name().equals(file)).findFirst();
  }

  /** Finds a backup, or its copy, by name. */
  public Source source(String name) {
    boolean copy = name.startsWith(COPY);
    String file = copy ? name.substring(COPY.length()) : name;
    Optional<StoredBackup> stored = stored(file);
    return new Source(
        file,
        copy ? Optional.empty() : stored.flatMap(StoredBackup::place),
        stored.map(StoredBackup::databaseBytes).orElse(OptionalLong.empty()));
  }
}
