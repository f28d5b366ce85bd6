package dev.requorum.programs.backup;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.TaskCommands;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The proven backups in a bucket. */
record Catalog(Bucket bucket) {

  private static final int ALWAYS_KEPT = 3;

  /** Where the backups of a cluster are. */
  static String directory(ClusterRef cluster, String uid) {
    return "%s/%s/%s/".formatted(cluster.namespace(), cluster.name(), uid);
  }

  /** Those of all clusters that ever had this name, the newest first. */
  List<BackupName> of(ClusterRef cluster) {
    return proven(directory(cluster));
  }

  /** Whether no cluster of this name left any file, not even a part of a backup. */
  boolean hasNothingOf(ClusterRef cluster) {
    if (!bucket.list(directory(cluster)).isEmpty()) {
      return false;
    }
    // OpenDAL takes a web page for an empty list. A bucket also says that a file is missing.
    if (bucket.read(directory(cluster) + "no-such-file").isPresent()) {
      throw new BackupFailure(
          "the server of the destination does not answer as a bucket does. Check the endpoint");
    }
    return true;
  }

  private static String directory(ClusterRef cluster) {
    return "%s/%s/".formatted(cluster.namespace(), cluster.name());
  }

  private List<BackupName> proven(String directory) {
    return bucket.list(directory).stream()
        .filter(path -> path.endsWith(BackupName.DESCRIPTION))
        .flatMap(path -> BackupName.of(path).stream())
        .sorted(BackupName.NEWEST_FIRST)
        .toList();
  }

  BackupDescription describe(BackupName name) {
    String unreadable = name.description() + " cannot be read: ";
    String json =
        bucket
            .read(name.description())
            .orElseThrow(
                () -> new BackupFailure(TaskCommands.MISSING, unreadable + "it was deleted"));
    try {
      return Json.read(json, BackupDescription.class);
    } catch (IOException e) {
      throw new BackupFailure(TaskCommands.DAMAGED, unreadable + e.getMessage());
    }
  }

  /** With this, a file becomes a backup. */
  void add(BackupName name, BackupDescription description) {
    bucket.write(name.description(), Json.write(description));
  }

  /**
   * Deletes what is too old, and each file that lacks its other half. The description goes first,
   * so nothing half-deleted counts.
   *
   * <p>A pod that the operator gave up may get here at any later time. So it touches only what is
   * older than its own backup, and judges as if later ones did not exist.
   *
   * @param directory that of one cluster
   * @param takenAt of the backup that the caller has stored
   */
  void prune(String directory, Duration retention, Instant takenAt) {
    Set<String> files = Set.copyOf(bucket.list(directory));
    List<BackupName> names =
        files.stream()
            .flatMap(path -> BackupName.of(path).stream())
            .filter(one -> !one.takenAt().isAfter(takenAt))
            .distinct()
            .sorted(BackupName.NEWEST_FIRST)
            .toList();
    List<BackupName> whole =
        names.stream()
            .filter(one -> files.contains(one.description()) && files.contains(one.snapshot()))
            .toList();
    Set<BackupName> kept = kept(whole, retention, takenAt);
    names.stream()
        .filter(one -> one.takenAt().isBefore(takenAt) && !kept.contains(one))
        .flatMap(one -> Stream.of(one.description(), one.snapshot()))
        .filter(files::contains)
        .forEach(bucket::delete);
  }

  /** All backups of the last day, then the newest of each day. The newest three always stay. */
  static Set<BackupName> kept(List<BackupName> newestFirst, Duration retention, Instant now) {
    Set<BackupName> kept = new HashSet<>();
    Set<Instant> days = new HashSet<>();
    for (BackupName one : newestFirst) {
      Duration age = Duration.between(one.takenAt(), now);
      boolean wanted = days.add(one.takenAt().truncatedTo(ChronoUnit.DAYS)) || age.toDays() < 1;
      if (kept.size() < ALWAYS_KEPT || (wanted && age.compareTo(retention) < 0)) {
        kept.add(one);
      }
    }
    return kept;
  }
}
