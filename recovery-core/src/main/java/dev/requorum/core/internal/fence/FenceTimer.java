package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import java.time.Duration;
import java.time.Instant;

/**
 * Counts the time that Kubernetes needs to notice a silent node, during a rebuild. It is the only
 * reader and writer of that time.
 *
 * <p>The record has no field for it. The grace period is over by then, so this timer takes over its
 * fields in the evidence: {@code observedLost} is the time counted so far, and {@code lastLook} the
 * look that counted last. Until the timer begins, {@code lastLook} is the look with which the
 * rebuild began, and equals {@code startedAt}. If a clock that was set back shows that very time
 * again, the timer stores one nanosecond less, so that it does not seem to have never begun.
 */
public record FenceTimer(Observation seen, Incident rebuild, RecoveryPolicy policy) {

  boolean hasBegun() {
    return !isStart(rebuild.evidence().lastLook());
  }

  /** Uses the stored time, so the record shows the end of the delay before the operator acts. */
  public boolean isOver() {
    return rebuild.evidence().observedLost().compareTo(policy.silentNodeDelay()) >= 0;
  }

  /** The evidence with which it begins, whatever was counted before. */
  public LossEvidence begun() {
    return after(Duration.ZERO);
  }

  /** The evidence after this look. */
  public LossEvidence advanced() {
    return after(counted());
  }

  /** The time so far, with this look. */
  public Duration counted() {
    return rebuild.evidence().observedLost().plus(gap().credit());
  }

  private LossEvidence after(Duration time) {
    LossEvidence was = rebuild.evidence();
    Instant thisLook = isStart(seen.at()) ? seen.at().minusNanos(1) : seen.at();
    return gap()
        .closedIn(
            new LossEvidence(time, thisLook, was.raftIndex(), was.missing(), was.additions()));
  }

  private boolean isStart(Instant look) {
    return look.equals(rebuild.startedAt().orElseThrow());
  }

  private LookGap gap() {
    return new LookGap(seen, rebuild.evidence(), policy);
  }
}
