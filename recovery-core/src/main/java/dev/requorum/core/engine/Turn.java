package dev.requorum.core.engine;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.internal.DeletedClaims;
import dev.requorum.core.internal.growth.NewVoters;
import dev.requorum.core.internal.incident.LastKnownUpdate;
import dev.requorum.core.internal.quorum.DisruptionBudget;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What one turn of the engine saw, decided and did.
 *
 * @param trouble why the action was refused or failed; empty if it succeeded
 */
public record Turn(
    Observation observation,
    Assessment assessment,
    Decision decision,
    Optional<Trouble> trouble,
    Duration recheckAfter) {

  /**
   * Why an action did not succeed.
   *
   * @param refused true if etcd or Kubernetes rejected it; false if the call failed
   */
  public record Trouble(boolean refused, String message) {}

  /** Whether every voter answers, and nothing is left to be done or announced. */
  public boolean isCalm() {
    return decision.reason() == Reason.AS_DESIRED
        && decision.announcements().isEmpty()
        && assessment.missing().isEmpty()
        && trouble.isEmpty();
  }

  /** The record as it is stored now. */
  public RecoveryRecord record() {
    return decision.next();
  }

  /** What could block a recovery of this cluster, and how to correct it. Each is announced once. */
  public List<String> risks() {
    return observation.workload().risks();
  }

  /** How many members evictions must leave running, for a PodDisruptionBudget. */
  public int minAvailable() {
    int size = observation.goal().size();
    return deletedClaims().isPresent()
        ? DisruptionBudget.all(size, assessment)
        : DisruptionBudget.minAvailable(size, assessment, record().ongoing().isPresent());
  }

  /** A warning if members run on claims that somebody has deleted. Their pods must not end. */
  public Optional<String> deletedClaims() {
    return new DeletedClaims(observation, record().lastKnown()).warning();
  }

  /** Whether each voter that does not answer was just promoted, and is about to serve clients. */
  public boolean onlyNewVotersAreMissing() {
    return assessment.missing().stream()
        .allMatch(new NewVoters(observation, record().lastKnown())::isJoining);
  }

  /** Whether its record differs from a stored one at most in the members' revisions and times. */
  public boolean onlyAdvances(RecoveryRecord stored) {
    return LastKnownUpdate.isProgress(stored, record());
  }

  /** What is known of the members' disks. */
  public MemberDisks disks() {
    return new MemberDisks(observation, record());
  }
}
