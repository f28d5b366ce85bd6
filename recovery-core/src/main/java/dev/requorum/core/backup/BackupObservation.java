package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.LogCheck;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The input of one decision about backups.
 *
 * @param at the only clock that the decision uses
 * @param cluster the last turn of the recovery engine; empty if the members could not be looked at
 * @param current the cluster's try
 * @param refusal why Kubernetes has just refused to start a try
 * @param logCheck what the next backup is to prove ({@link LogProofs#next})
 */
public record BackupObservation(
    Instant at,
    BackupGoal goal,
    Optional<Turn> cluster,
    Fact<Optional<BackupTry>> current,
    List<BackupRequest> requests,
    Optional<String> refusal,
    Optional<LogCheck> logCheck) {
  /** For a cluster without a log. */
  public BackupObservation(
      Instant at,
      BackupGoal goal,
      Optional<Turn> cluster,
      Fact<Optional<BackupTry>> current,
      List<BackupRequest> requests,
      Optional<String> refusal) {
    this(at, goal, cluster, current, requests, refusal, Optional.empty());
  }

  public BackupObservation {
    requests = List.copyOf(requests);
  }

  BackupObservation refused(String why) {
    return new BackupObservation(at, goal, cluster, current, requests, Optional.of(why), logCheck);
  }
}
