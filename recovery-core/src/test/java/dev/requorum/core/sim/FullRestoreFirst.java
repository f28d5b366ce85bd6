package dev.requorum.core.sim;

import java.time.Duration;

record FullRestoreFirst(World world) implements Invariant {
  static final String PROMISE =
      "If Kubernetes refuses the restore pod, the operator waits for a minute before it orders a smaller restore pod";

  void ordersLess(Duration afterRefusal) {
    long waited = afterRefusal.toSeconds();
    forbid(waited < 60, "ordered a smaller restore pod after %d seconds", waited);
  }
}
