package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogPod;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The input of one decision about a continuous log.
 *
 * @param every how often it is stored; empty if the owner asks for no log
 * @param cluster the last turn of the recovery engine; empty if the members could not be looked at
 * @param refusal why Kubernetes has just refused to start a pod
 */
public record LogObservation(
    Instant at,
    BackupGoal goal,
    Optional<Duration> every,
    BackupRecord backups,
    Optional<Turn> cluster,
    Optional<LogPod> pod,
    Optional<String> refusal) {
  LogObservation refused(String why) {
    return new LogObservation(at, goal, every, backups, cluster, pod, Optional.of(why));
  }

  /** Whether no incident is known to go on. */
  boolean isCalm() {
    return cluster.flatMap(turn -> turn.record().ongoing()).isEmpty();
  }
}
