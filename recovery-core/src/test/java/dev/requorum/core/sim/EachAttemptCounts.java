package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;

record EachAttemptCounts(World world) implements Invariant {
  static final String PROMISE =
      "Each rebuild counts as one attempt before it begins, and none begins that the same look would end";

  /** No story brings a volume back so often. */
  private static final int MOST_RETURNS = 10;

  void decided(Observation seen, RecoveryRecord before, Decision decision) {
    if (decision.next().attempts() > before.attempts()) {
      Decision next =
          new Recovery(seen, decision.next(), world.policy, SurvivorHealth.leadsItself()).decide();
      next.next()
          .incident()
          .filter(Incident::abandoned)
          .ifPresent(one -> broken("began a rebuild in vain: %s", one.message()));
    }
  }

  /**
   * If {@code next} enters a rebuild, {@code times} says how often it was entered. Otherwise it is
   * 0.
   */
  void stored(RecoveryRecord before, RecoveryRecord next, int times) {
    forbid(times > MOST_RETURNS, "took up the same rebuild again and again");
    forbid(
        next.attempts() != before.attempts() + (times == 1 ? 1 : 0),
        "attempts went from %d to %d",
        before.attempts(),
        next.attempts());
  }
}
