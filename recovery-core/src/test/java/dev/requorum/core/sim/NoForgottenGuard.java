package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.fence.LastCheck;

record NoForgottenGuard(World world) implements Invariant {
  static final String PROMISE =
      "Each step waits until the etcd processes have ended that could fork the cluster, so the last check of each decision never has to stop one";

  void decided(Decision decision) {
    forbid(LastCheck.hasStopped(decision), "forgot a guard: %s", decision.message());
  }
}
