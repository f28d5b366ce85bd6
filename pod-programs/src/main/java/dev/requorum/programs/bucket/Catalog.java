package dev.requorum.programs.bucket;

import dev.requorum.core.backup.BackupName;
import dev.requorum.core.backup.Retention;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The proven backups in a bucket. */
public record Catalog(Bucket bucket) {

  /** Where the backups of a cluster are. */
  public static String directory(ClusterRef cluster, String uid) {
    return "%s/%s/%s/".formatted(cluster.namespace(), cluster.name(), uid);
  }

  /** Those of all clusters that ever had this name, the newest first. */
  public List<BackupName> of(ClusterRef cluster) {
    return proven(directory(cluster));
  }

  /** Whether no cluster of this name left any file, not even a part of a backup. */
  public boolean hasNothingOf(ClusterRef cluster) {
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

  public BackupDescription describe(BackupName name) {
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
  public void add(BackupName name, BackupDescription description) {
    bucket.write(name.description(), Json.write(description));
  }

  /** Deletes what {@link Retention} no longer keeps, now that this backup is stored. */
  public void prune(BackupName stored, Duration retention, List<TimelineStart> starts) {
    new Retention(retention)
        .expired(bucket.list(stored.directory()), stored, starts)
        .forEach(bucket::delete);
  }
}
