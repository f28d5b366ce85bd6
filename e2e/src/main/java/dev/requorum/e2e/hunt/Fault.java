package dev.requorum.e2e.hunt;

/** The faults that a plan is made of. Their order and weights decide which plan a seed gives. */
enum Fault {
  /** SIGKILL. The nodes start the members again. */
  KILL(3, Aim.ANY),
  /** SIGKILL, and the members stay down. */
  HOLD_DOWN(3, Aim.ANY),
  /** SIGSTOP. */
  PAUSE(3, Aim.ANY),
  /** A member's pod and its claim are deleted by force. */
  DISK_LOST(2, Aim.DISK),
  /** All files on a volume are removed. The claim stays. */
  DISK_EMPTIED(2, Aim.DISK),
  MAJORITY_LOST(2, Aim.MAJORITY_OF_DISKS),
  CUT(3, Aim.MINORITY),
  OPERATOR_CUT_OFF(2, Aim.ANY),
  OPERATOR_KILLED(3, Aim.NOBODY),
  /** What some members send to the others vanishes. The other way it passes. */
  ONE_WAY(3, Aim.MINORITY),
  SLOW_LINES(2, Aim.ANY),
  SLOW_DISKS(2, Aim.ANY),
  DISKS_FULL(2, Aim.ANY),
  /** The operator's clock leaps by more than its grace periods. */
  CLOCK_AHEAD(1, Aim.NOBODY),
  CLOCK_BEHIND(1, Aim.NOBODY),
  API_ERRORS(2, Aim.NOBODY),
  API_CONFLICTS(2, Aim.NOBODY),
  WATCHES_STALLED(2, Aim.NOBODY),
  /** All members are killed, and these come back with a damaged database. */
  POWER_CUT(0, Aim.MAJORITY_OF_DISKS),
  /** All members are killed at once, and lose their pods and claims. */
  ALL_DISKS_LOST(0, Aim.NOBODY),
  /** SIGKILL for the pod of the continuous log, and no other one runs. */
  LOG_DOWN(0, Aim.NOBODY);

  /** Which members a fault strikes. Those that take disks spare the member that a plan spares. */
  enum Aim {
    NOBODY,
    ANY,
    MINORITY,
    DISK,
    MAJORITY_OF_DISKS
  }

  final int weight;
  final Aim aim;

  Fault(int weight, Aim aim) {
    this.weight = weight;
    this.aim = aim;
  }
}
