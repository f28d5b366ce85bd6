package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.LossEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Waits until Kubernetes would have noticed a silent node. The grace period is over by then, so the
 * evidence of the incident counts the time.
 */
record UnnoticedSilence(RebuildContext context) {

  /** Begins to count, whatever was observed before. */
  RebuildContext begin() {
    return observedFor(Duration.ZERO);
  }

  /** Until then, the evidence is that of the look with which the rebuild began. */
  boolean hasBegun() {
    return !isStart(context.incident.evidence().lastLook());
  }

  private boolean isStart(Instant look) {
    return look.equals(context.incident.startedAt().orElseThrow());
  }

  /** A clock that was set back shows the time of the start again. */
  private Instant thisLook() {
    Instant at = context.now.seen().at();
    return isStart(at) ? at.minusNanos(1) : at;
  }

  /** Empty once the time is over. */
  Optional<Decision> await(Reason reason, String who) {
    LossEvidence before = context.incident.evidence();
    Duration observed = before.observedLost().plus(context.now.lookGap().credit());
    Duration toNotice = context.now.policy().silentNodeDelay();
    if (before.observedLost().compareTo(toNotice) >= 0) {
      return Optional.empty();
    }
    return observedFor(observed)
        .hold(
            reason,
            "Waiting for %d of %d s, since %s may run on a node whose silence Kubernetes has not noticed yet"
                .formatted(observed.toSeconds(), toNotice.toSeconds(), who));
  }

  private RebuildContext observedFor(Duration time) {
    LossEvidence was = context.incident.evidence();
    LossEvidence now =
        new LossEvidence(time, thisLook(), was.raftIndex(), was.missing(), was.additions());
    return context.noting(draft -> draft.withEvidence(context.now.lookGap().closedIn(now)));
  }
}
