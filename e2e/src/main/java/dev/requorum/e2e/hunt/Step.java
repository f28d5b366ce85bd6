package dev.requorum.e2e.hunt;

import java.util.List;

/**
 * One fault of a plan.
 *
 * @param members whom it strikes. Empty if it is not about members
 * @param moment what is awaited before it
 * @param requests so many requests of clients end at least before the plan goes on
 * @param seconds for so long at least it then does not
 * @param overlap how many further steps the fault lasts, if it lasts at all
 */
record Step(
    Fault fault, List<Integer> members, Moment moment, int requests, int seconds, int overlap) {

  static final int TO_THE_END = 99;

  /** What is awaited, for a while, before a fault strikes. */
  enum Moment {
    AT_ONCE,
    DETECTING,
    REBUILDING,
    SCALING_OUT,
    /** Clients have written more. */
    WRITTEN,
    /** The operator has seen what clients wrote. */
    SEEN,
    /** The cluster was rebuilt, all faults are over, and the log goes on. */
    LOGGED_AGAIN
  }

  /** A fault that lasts until the rebuilt cluster grows. */
  static Step lasting(Fault fault, List<Integer> members, Moment moment) {
    return new Step(fault, members, moment, 0, 0, TO_THE_END);
  }

  @Override
  public String toString() {
    String whom = members.isEmpty() ? "" : " " + members;
    String when = moment == Moment.AT_ONCE ? "" : " when " + moment;
    return overlap == TO_THE_END
        ? "%s%s%s, to the end".formatted(fault, whom, when)
        : "%s%s%s, then at least %d s and %d requests; lasts %d more steps"
            .formatted(fault, whom, when, seconds, requests, overlap);
  }
}
