package dev.requorum.core.sim;

import dev.requorum.core.backup.BackupName;
import dev.requorum.core.backup.Retention;
import dev.requorum.ports.Copy;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Replayed;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The places where backups are stored, their files, and what the operator remembers of them. */
final class Buckets {

  static final String DIRECTORY = "etcd/demo/uid/";

  /**
   * In each bucket: an old backup of a former cluster of the same name, which nobody may delete.
   */
  static final List<String> OF_OTHERS =
      new BackupName("etcd/demo/former-uid/", Instant.EPOCH, 7).files();

  private static final int REMEMBERED = 3;

  /** By the names of the backups, including those that were deleted. */
  final Map<String, DataDir> content = new HashMap<>();

  /** As their descriptions name them. */
  private final Map<String, String> timelines = new HashMap<>();

  final Set<String> damaged = new HashSet<>();
  final Set<String> withRevokedLogins = new HashSet<>();

  /** As it is stored in the status. */
  BackupRecord record = BackupRecord.empty();

  /** The one that the manifest names. */
  BackupPlace current = place(0);

  /** Those that were deleted, and not created again yet. */
  final Set<BackupPlace> vanished = new HashSet<>();

  private final Map<BackupPlace, Set<String>> files = new HashMap<>();
  private final Map<BackupPlace, Set<String>> everStored = new HashMap<>();
  private final World world;

  Buckets(World world) {
    this.world = world;
  }

  static BackupPlace place(int number) {
    return new BackupPlace("bucket-" + number, "{}");
  }

  private Set<String> files(BackupPlace place) {
    return files.computeIfAbsent(place, any -> new TreeSet<>(OF_OTHERS));
  }

  /** The backups that the operator remembers, the newest first. */
  List<Backup> remembered() {
    return record.backups().stream().map(StoredBackup::backup).toList();
  }

  /** Takes a backup and remembers it if there is a quorum, without an operator. */
  void backUp(Instant now) {
    Instant at = now.truncatedTo(ChronoUnit.SECONDS);
    for (Etcd leader : world.leaders()) {
      long revision = leader.data.revision;
      backUp(new Backup(new BackupName(DIRECTORY, at, revision).snapshot(), at, revision), leader);
    }
  }

  void backUp(Backup backup, Etcd source) {
    StoredBackup stored =
        store(backup, List.of(backup.name()), snapshot(source), current).at(current);
    record =
        record.withBackups(
            Stream.concat(Stream.of(stored), record.backups().stream()).limit(REMEMBERED).toList());
  }

  static DataDir snapshot(Etcd source) {
    DataDir snapshot = source.data.copy();
    snapshot.flush();
    snapshot.storage = source.minor();
    return snapshot;
  }

  /** Stores a snapshot and deletes old backups, as the pod of a try does. */
  StoredBackup store(BackupOrder order, DataDir snapshot) {
    BackupName name = new BackupName(DIRECTORY, order.at(), snapshot.revision);
    Backup backup = new Backup(name.snapshot(), order.at(), snapshot.revision);
    Optional<String> timeline = order.timeline().filter(any -> world.asksForLog);
    StoredBackup stored =
        Copy.with(store(backup, name.files(), snapshot, order.place()), "timeline", timeline);
    timeline.ifPresent(one -> timelines.put(backup.name(), one));
    replaceOnRecord(stored.at(order.place()));
    Set<String> left = files(order.place());
    for (String file :
        new Retention(order.retention()).expired(left, name, world.logs.startsIn(order.place()))) {
      world.checks.retention.deletes(file);
      left.remove(file);
    }
    List<String> own = left.stream().filter(file -> file.startsWith(DIRECTORY)).toList();
    Retention.logNeededFrom(own).ifPresent(from -> pruneLog(order.place(), from, own));
    world.checks.retention.leaves(
        left.stream().filter(file -> content.containsKey(file) && !damaged.contains(file)).count());
    return stored;
  }

  /**
   * {@link #backUp} takes no time, so a try of the same second can overwrite its file. The record
   * must not describe another file than the bucket has.
   */
  private void replaceOnRecord(StoredBackup stored) {
    record =
        record.withBackups(
            record.backups().stream()
                .map(one -> one.backup().equals(stored.backup()) ? stored : one)
                .toList());
  }

  private void pruneLog(BackupPlace place, Instant from, List<String> left) {
    if (world.logs.hasAnyBefore(place, from)) {
      List<Long> before = restorable(place, left);
      world.logs.deleteBefore(place, from);
      world.checks.retention.prunesLog(before, restorable(place, left));
    }
  }

  /** The last revision that each backup among these files gives with its log. */
  private List<Long> restorable(BackupPlace place, List<String> files) {
    return files.stream()
        .filter(timelines::containsKey)
        .flatMap(
            file ->
                world
                    .logs
                    .replay(
                        content.get(file).copy(),
                        place,
                        file,
                        Optional.of(timelines.get(file)),
                        Long.MAX_VALUE)
                    .stream())
        .map(Replayed::revision)
        .toList();
  }

  boolean hasRevokedLogins(String backup) {
    return withRevokedLogins.contains(record.source(backup).file());
  }

  private StoredBackup store(
      Backup backup, List<String> itsFiles, DataDir snapshot, BackupPlace place) {
    world.report.count("backups");
    content.put(backup.name(), snapshot);
    damaged.remove(backup.name());
    files(place).addAll(itsFiles);
    everStored.computeIfAbsent(place, any -> new HashSet<>()).add(backup.name());
    return new StoredBackup(
        backup,
        Optional.empty(),
        ClusterVersions.release(snapshot.storage),
        1,
        OptionalLong.of(1),
        StoredBackup.Comparison.AGREED);
  }

  boolean wasStoredAsRecorded(StoredBackup backup) {
    return backup
        .place()
        .map(everStored::get)
        .filter(names -> names.contains(backup.backup().name()))
        .isPresent();
  }

  /** Damages the backup that has so many later ones, if there is one. */
  void damage(int later) {
    remembered().stream().skip(later).limit(1).forEach(one -> damaged.add(one.name()));
  }

  void vanish() {
    vanished.add(current);
    files(current).clear();
    world.logs.vanish(current);
  }

  /** Why the backup or copy of this name cannot be restored; empty if it can. */
  Optional<Cause> defect(String name) {
    BackupRecord.Source source = record.source(name);
    if (!files(source.place().orElse(current)).contains(source.file())) {
      return Optional.of(Cause.BACKUP_MISSING);
    }
    return damaged.contains(source.file()) ? Optional.of(Cause.BACKUP_DAMAGED) : Optional.empty();
  }

  /** Replays the log that continues the backup or copy of this name; empty if there is none. */
  Optional<Replayed> replay(String name, DataDir copy, long upTo) {
    BackupRecord.Source source = record.source(name);
    return world.logs.replay(
        copy,
        source.place().orElse(current),
        source.file(),
        Optional.ofNullable(timelines.get(source.file())),
        upTo);
  }

  boolean namesTimeline(String name) {
    return timelines.containsKey(record.source(name).file());
  }

  DataDir contentOf(String name) {
    return content.get(record.source(name).file());
  }
}
