package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a rebuild does without the top-up, the draining of the WAL, or the end of sessions.
 */
record Extras(RebuildContext context) {

  /** The try without the part that may be why it failed; empty if there is none. */
  static Optional<RestoreTry> afterFailure(RestoreView pod, RestoreTry tried) {
    if (SurvivorTopUp.fails(pod, tried)) {
      return Optional.of(SurvivorTopUp.leavingOut(tried, pod.detail()));
    }
    return drainFails(pod, tried) ? Optional.of(tried.notDraining(pod.detail())) : Optional.empty();
  }

  /** A pod that was killed once gets another chance. If it is killed again, draining may be why. */
  private static boolean drainFails(RestoreView pod, RestoreTry tried) {
    return pod.drains()
        && (pod.cause() == Cause.DRAIN_FAILED
            || (pod.cause() == Cause.OTHER && tried.number() > 1));
  }

  /**
   * The greatest TTL of the leases that this try is to end; empty if it keeps all. A lost write may
   * have taken or given up a lock, so the leases that are left say nothing about who holds it.
   */
  Optional<Duration> sessionsToEnd(RestoreTry tried) {
    return longestSession().filter(any -> context.mayLoseWrites(tried));
  }

  /**
   * Has the first try repeated if it kept the sessions although writes may be lost. Later tries
   * were meant to end them, so another one would not do better.
   */
  Optional<Decision> mustHaveEndedSessions(RestoreView pod, RestoreTry tried) {
    RestoreTry result = context.source().result(pod, tried);
    boolean keptWrongly =
        longestSession().isPresent()
            && result.number() == 1
            && result.endedSessions().isEmpty()
            && !result.kept().equals(Optional.of(Kept.ALL_ACKNOWLEDGED));
    return keptWrongly
        ? new NewDirectory(context)
            .repeat(pod, tried, "writes may be lost, so sessions have to end")
        : Optional.empty();
  }

  private Optional<Duration> longestSession() {
    return context.now.seen().goal().recovery().longestSession();
  }
}
