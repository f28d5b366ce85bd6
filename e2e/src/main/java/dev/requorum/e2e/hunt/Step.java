package dev.requorum.e2e.hunt;

import java.time.Duration;
import java.util.List;

/**
 * One fault of a plan.
 *
 * @param members whom it strikes. Empty if it is not about members
 * @param moment what is awaited before it
 * @param requests so many requests of clients end at least before the plan goes on
 * @param linger for so long at least it then does not
 * @param overlap how many further steps the fault lasts, if it lasts at all
 */
record Step(
    Fault fault, List<Integer> members, Moment moment, int requests, Duration linger, int overlap) {

  /** Of a fault that lasts until the plan ends. */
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
    SEEN
  }

  /** A fault that lasts until the plan ends. */
  static Step lasting(Fault fault, List<Integer> members, Moment moment) {
    return new Step(fault, members, moment, 0, Duration.ZERO, TO_THE_END);
  }

  @Override
  public String toString() {
    String whom = members.isEmpty() ? "" : " " + members;
    String when = moment == Moment.AT_ONCE ? "" : " when " + moment;
    return overlap == TO_THE_END
        ? "%s%s%s, to the end".formatted(fault, whom, when)
        : "%s%s%s, then at least %d s and %d requests; lasts %d more steps"
            .formatted(fault, whom, when, linger.toSeconds(), requests, overlap);
  }
}
