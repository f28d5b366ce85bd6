package dev.requorum.core.internal.fence;

import static dev.requorum.core.internal.fence.Demand.ENDED;
import static dev.requorum.core.internal.fence.Demand.NOT_SILENT;
import static dev.requorum.core.internal.fence.Demand.NO_POD;
import static dev.requorum.core.internal.fence.Role.ADMITTED_POD;
import static dev.requorum.core.internal.fence.Role.FLAGGED_POD;
import static dev.requorum.core.internal.fence.Role.MEMBER;
import static dev.requorum.core.internal.fence.Role.NAMESAKE;
import static dev.requorum.core.internal.fence.Role.OTHER_POD;
import static dev.requorum.core.internal.fence.Role.REBUILT_SURVIVOR;
import static dev.requorum.core.internal.fence.Role.REMOVED_MEMBER;
import static dev.requorum.core.internal.fence.Role.SURVIVOR_POD;
import static dev.requorum.core.internal.fence.Role.UNSEEN_PODS;

import java.util.Map;
import java.util.Optional;

/**
 * The table of who must have ended before which act. A step waits for its row, and {@link
 * LastCheck} stops a decision that did not. A test compares this table with docs/safety.md.
 */
public enum FenceRule {
  /** This row only spares a rebuild that could not end. A survivor with its own data is exempt. */
  REBUILD(
      "a rebuild begins",
      Map.of(MEMBER, NOT_SILENT, REMOVED_MEMBER, NOT_SILENT, NAMESAKE, NOT_SILENT)),

  /**
   * Holds each time a restore pod is ordered, the survivor is started, or members are pointed to a
   * lost directory that has come back. Heartbeats are awaited later, while the restore pod works.
   */
  NEW_DIRECTORY(
      "a new directory is made or used",
      Map.of(
          MEMBER, NO_POD,
          OTHER_POD, NO_POD,
          REMOVED_MEMBER, NO_POD,
          NAMESAKE, NO_POD,
          UNSEEN_PODS, ENDED)),

  /**
   * The record gets that point once, before the survivor can start. A removed member need not have
   * ended, because it has no quorum without a learner that joins it: see {@link #LEARNER}.
   */
  NO_RETURN(
      "the point of no return",
      Map.of(
          MEMBER, ENDED,
          OTHER_POD, NO_POD,
          REMOVED_MEMBER, NO_POD,
          NAMESAKE, NO_POD,
          UNSEEN_PODS, ENDED)),

  /** Holds if the new directory was lost or damaged after the point of no return. */
  FORMER_DATA(
      "members return to former data",
      Map.of(REBUILT_SURVIVOR, ENDED, SURVIVOR_POD, NO_POD, FLAGGED_POD, NO_POD)),

  /** The learner could ask a namesake for the members, and the two could be a majority. */
  LEARNER("a learner is added", Map.of(NAMESAKE, ENDED)),

  /** Such a pod could join as the new voter, with an empty disk. */
  PROMOTION("a learner is promoted", Map.of(ADMITTED_POD, ENDED));

  private final String act;

  @SuppressWarnings("ImmutableEnumChecker") // Map.of
  private final Map<Role, Demand> demands;

  FenceRule(String act, Map<Role, Demand> demands) {
    this.act = act;
    this.demands = demands;
  }

  /** What the row comes before, such as {@code a learner is added}. */
  String act() {
    return act;
  }

  /** Empty if this row does not wait for such a process. */
  Optional<Demand> demandOn(Role role) {
    return Optional.ofNullable(demands.get(role));
  }

  /** An operator that has no right to read nodes must still replace members, but never rebuilds. */
  boolean goesOnWithoutRightToNodes() {
    return this == LEARNER || this == PROMOTION;
  }
}
