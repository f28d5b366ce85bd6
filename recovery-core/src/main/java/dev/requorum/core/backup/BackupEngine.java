package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupPods;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.LogCheck;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Takes the turns of a cluster's backups: it observes the try, lets {@link Backups} decide, and
 * acts. It keeps nothing between turns and starts no thread.
 */
public record BackupEngine(BackupPods pods, InstantSource clock) {

  /**
   * Takes one turn. The caller stores the record of the result, and passes on its answers and
   * warnings.
   *
   * @param stored the record as it is stored. A try is discarded once its result is in there
   * @param cluster the last turn of the recovery engine. Without one, no backup begins
   */
  public BackupTurn turn(
      BackupGoal goal, BackupRecord stored, Optional<Turn> cluster, List<BackupRequest> requests) {
    return turn(goal, stored, cluster, requests, Optional.empty());
  }

  /** The same for a cluster with a log, which a backup that begins now is to prove. */
  public BackupTurn turn(
      BackupGoal goal,
      BackupRecord stored,
      Optional<Turn> cluster,
      List<BackupRequest> requests,
      Optional<LogCheck> logCheck) {
    Optional<PortFailure> failure = Optional.empty();
    Fact<Optional<BackupTry>> current;
    try {
      current = Fact.known(pods.find(goal.cluster()));
    } catch (PortFailure e) {
      current = Fact.unknown(e.getMessage());
      failure = Optional.of(e);
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    var seen =
        new BackupObservation(now, goal, cluster, current, requests, Optional.empty(), logCheck);
    BackupDecision decision = Backups.decide(seen, stored);
    try {
      if (perform(goal.cluster(), decision.act()) instanceof Outcome.Refused refused) {
        decision = Backups.decide(seen.refused(refused.why()), stored);
      }
    } catch (PortFailure e) {
      failure = Optional.of(e);
    }
    return new BackupTurn(decision, BackupCondition.of(goal, decision.next(), now), failure);
  }

  /**
   * Ends the try of a cluster whose owner no longer asks for backups.
   *
   * @throws PortFailure if a call failed
   */
  public void stop(ClusterRef cluster) {
    pods.find(cluster).ifPresent(pod -> pods.discard(cluster, pod.uid()));
  }

  private Outcome perform(ClusterRef cluster, BackupDecision.Act act) {
    if (act instanceof BackupDecision.Start start) {
      return pods.start(cluster, start.order());
    } else if (act instanceof BackupDecision.CompleteStart complete) {
      pods.completeStart(cluster, complete.uid());
    } else if (act instanceof BackupDecision.Discard discard) {
      pods.discard(cluster, discard.uid());
    }
    return Outcome.done();
  }
}
