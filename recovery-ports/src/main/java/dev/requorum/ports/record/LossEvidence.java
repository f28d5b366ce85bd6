package dev.requorum.ports.record;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The evidence for a loss so far.
 *
 * @param observedLost how long the loss was observed without interruption. A gap between
 *     observations counts only up to a small limit, so neither a clock jump nor operator downtime
 *     alone can end the grace period
 * @param lastLook when the loss was last seen
 * @param raftIndex the highest committed raft index of any voter seen during this loss: a rise
 *     means that a quorum existed in between
 * @param missing the voters that did not answer in the last observation, sorted by member id
 */
public record LossEvidence(
    Duration observedLost, Instant lastLook, long raftIndex, List<MissingVoter> missing) {

  public LossEvidence {
    if (observedLost.isNegative()) {
      throw new IllegalArgumentException("observedLost must not be negative: " + observedLost);
    }
    missing = List.copyOf(missing);
  }
}
