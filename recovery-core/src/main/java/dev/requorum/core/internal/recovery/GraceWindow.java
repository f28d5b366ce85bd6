package dev.requorum.core.internal.recovery;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Missing;
import java.time.Duration;

/**
 * Tracks how much of the grace period has passed. If the quorum returns, the incident ends ({@link
 * Recovery}), and the next loss gets a new window.
 *
 * <p>The window advances while the verdict is {@link Verdict#LOST}, by the time since the last
 * observation, but by no more than {@link RecoveryPolicy#longestCredit}: a clock jump, operator
 * downtime or an API server outage cannot end it. It pauses while the verdict is undetermined.
 *
 * <p>It starts again if there was, or may have been, a quorum since the last observation:
 *
 * <ul>
 *   <li>the committed raft index is higher than any seen during this loss;
 *   <li>a voter that was down answers now, and etcd serves no clients until it has seen a leader;
 *   <li>Kubernetes calls the pod of a missing voter Ready, which etcd says only with a quorum.
 * </ul>
 *
 * @param length the longer one if a missing voter is merely down, and may come back
 */
record GraceWindow(Duration observed, Duration length) {

  /** The window after this observation. */
  static GraceWindow after(
      LossEvidence before, Observation seen, Assessment now, RecoveryPolicy policy) {
    Duration observed =
        startsAnew(before, seen, now)
            ? Duration.ZERO
            : before.observedLost().plus(credit(before, seen, now, policy));
    return new GraceWindow(observed, length(now, policy));
  }

  private static Duration length(Assessment loss, RecoveryPolicy policy) {
    return loss.missing(Missing.DOWN).isEmpty() ? policy.gracePeriod() : policy.downGracePeriod();
  }

  boolean isOver() {
    return left().isNegative() || left().isZero();
  }

  Duration left() {
    return length.minus(observed);
  }

  private static Duration credit(
      LossEvidence before, Observation seen, Assessment now, RecoveryPolicy policy) {
    Duration since = Duration.between(before.lastLook(), seen.at());
    if (now.verdict() != Verdict.LOST || since.isNegative()) {
      return Duration.ZERO;
    }
    return since.compareTo(policy.longestCredit()) > 0 ? policy.longestCredit() : since;
  }

  private static boolean startsAnew(LossEvidence before, Observation seen, Assessment now) {
    boolean committed = before.raftIndex() > 0 && Incidents.highestIndex(now) > before.raftIndex();
    boolean sawALeader =
        before.missing().stream()
            .filter(voter -> voter.missing() == Missing.DOWN)
            .anyMatch(voter -> now.voter(voter.id()).filter(Voter::isUp).isPresent());
    boolean ready =
        now.verdict() != Verdict.LOST
            && now.missing().stream().anyMatch(voter -> seen.workload().isReady(voter.name()));
    return committed || sawALeader || ready;
  }
}
