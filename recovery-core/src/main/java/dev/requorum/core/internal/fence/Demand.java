package dev.requorum.core.internal.fence;

/** How sure the operator must be that a process does not run. Each includes those before it. */
enum Demand {
  /** It is not on a silent node, for which a rebuild would wait until a human acts. */
  NOT_SILENT,
  /** It has no pod, and the nodes can be read. It may still run behind a cut that is new. */
  NO_POD,
  /** There is a {@link Proof} of its end. */
  ENDED;

  boolean isMetBy(ProcessState state) {
    return switch (this) {
      case NOT_SILENT -> !(state instanceof ProcessState.OnSilentNode);
      case NO_POD ->
          state instanceof ProcessState.Ended
              || state instanceof ProcessState.AwaitsHeartbeat
              || state instanceof ProcessState.AwaitsDelay;
      case ENDED -> state instanceof ProcessState.Ended;
    };
  }
}
