package dev.requorum.fabric8;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The backups of clusters, and how a pod gets one. */
public interface BackupSource {

  /** Where the snapshot is in the pod, once it was fetched. */
  String SNAPSHOT = TaskPaths.SNAPSHOT;

  /**
   * The newest proven backup of a cluster; empty if there is none.
   *
   * @throws dev.requorum.ports.PortFailure if that is not known
   */
  Optional<Backup> newest(ClusterRef cluster);

  /**
   * The backups that a rebuild may use, the newest first.
   *
   * @throws dev.requorum.ports.PortFailure if that is not known
   */
  default List<Backup> all(ClusterRef cluster) {
    return newest(cluster).stream().toList();
  }

  /**
   * For the name of each backup that may have been copied to another place, the name of that copy.
   *
   * @throws dev.requorum.ports.PortFailure if that is not known
   */
  default Map<String, String> copies(ClusterRef cluster) {
    return Map.of();
  }

  /**
   * The names of the backups that no majority confirmed, and whose hashes differed. They are
   * restored only after an approval.
   *
   * @throws dev.requorum.ports.PortFailure if that is not known
   */
  default Set<String> doubtful(ClusterRef cluster) {
    return Set.of();
  }

  /** What it means that a container which {@link #fetching} added ended with this exit code. */
  default RestoreView.Cause causeOf(int exitCode) {
    return RestoreView.Cause.OTHER;
  }

  /**
   * The same pod, which fetches the backup before its container starts.
   *
   * @param backup its name, or that of its copy
   * @throws dev.requorum.ports.PortFailure if the manifest does not say where backups are
   */
  PodSpec fetching(ClusterRef cluster, String backup, PodSpec pod);

  /**
   * The same for a restore that a human has requested. The pod fails unless backup and log give
   * exactly this revision.
   *
   * @throws dev.requorum.ports.PortFailure as {@link #fetching(ClusterRef, String, PodSpec)}, or if
   *     this source cannot do that
   */
  default PodSpec fetchingUpTo(ClusterRef cluster, String backup, long revision, PodSpec pod) {
    throw new PortFailure("fetch " + backup, "this source of backups cannot stop at a revision");
  }

  /**
   * The backups onto which {@link #fetching} replays a log, by their names.
   *
   * @throws dev.requorum.ports.PortFailure if that is not known
   */
  default Map<String, LogBase> basesOfLogs(ClusterRef cluster) {
    return Map.of();
  }

  /** As {@link #fetching}, but the pod reads no log. Override it with {@link #basesOfLogs}. */
  default PodSpec fetchingWithoutLog(ClusterRef cluster, String backup, PodSpec pod) {
    return fetching(cluster, backup, pod);
  }

  /**
   * The continuous log, if {@link #toppingUp} can read it.
   *
   * @throws dev.requorum.ports.PortFailure if that is not known
   */
  default Optional<LogRecord.Chain> log(ClusterRef cluster) {
    return Optional.empty();
  }

  /**
   * The same pod, which puts the member's database with the later revisions of the log at {@link
   * #SNAPSHOT} before its container starts. Empty if that log cannot be reached.
   *
   * @param database where the pod's container finds the member's own
   * @param drained where it finds the one with all entries of the member's WAL, if there is one
   */
  default Optional<PodSpec> toppingUp(
      ClusterRef cluster, String timeline, String database, Optional<String> drained, PodSpec pod) {
    return Optional.empty();
  }

  /** For clusters without backups. */
  static BackupSource none() {
    return new BackupSource() {
      @Override
      public Optional<Backup> newest(ClusterRef cluster) {
        return Optional.empty();
      }

      @Override
      public PodSpec fetching(ClusterRef cluster, String backup, PodSpec pod) {
        throw new IllegalStateException("there are no backups");
      }
    };
  }
}
