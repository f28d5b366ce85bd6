package dev.requorum.e2e.hunt;

import dev.requorum.e2e.surroundings.ApiTrouble;
import dev.requorum.e2e.world.Link;
import dev.requorum.e2e.world.SlowDisk;
import java.util.Optional;
import java.util.function.Consumer;

/** The faults that a plan is made of. Their order and weights decide which plan a seed gives. */
enum Fault {
  /** SIGKILL. The nodes start the members again. */
  KILL(3, Aim.ANY, Strike::kill),
  /** SIGKILL, and the members stay down. */
  HOLD_DOWN(3, Aim.ANY, Strike::holdDown),
  /** SIGSTOP. */
  PAUSE(3, Aim.ANY, Strike::pause),
  /** A member's pod and its claim are deleted by force. */
  DISK_LOST(2, Aim.DISK, Strike::loseDisks),
  /** All files on a volume are removed. The claim stays. */
  DISK_EMPTIED(2, Aim.DISK, Strike::emptyDisks),
  MAJORITY_LOST(2, Aim.MAJORITY_OF_DISKS, Strike::loseDisksAgainAndAgain),
  CUT(3, Aim.MINORITY, Strike::cut),
  OPERATOR_CUT_OFF(2, Aim.ANY, Strike::cutFromOperator),
  OPERATOR_KILLED(3, Aim.NOBODY, Strike::killOperator),
  /** What some members send to the others vanishes. The other way it passes. */
  ONE_WAY(3, Aim.MINORITY, Strike::cutOneWay),
  SLOW_LINES(2, Aim.ANY, Strike::slowLines),
  SLOW_DISKS(2, Aim.ANY, Strike::slowDisks),
  DISKS_FULL(2, Aim.ANY, Strike::fillDisks),
  /** The operator's clock leaps by more than its grace periods. */
  CLOCK_AHEAD(1, Aim.NOBODY, strike -> strike.moveClock(90)),
  CLOCK_BEHIND(1, Aim.NOBODY, strike -> strike.moveClock(-90)),
  API_ERRORS(2, Aim.NOBODY, strike -> strike.troubleApi(ApiTrouble.ERRORS)),
  API_CONFLICTS(2, Aim.NOBODY, strike -> strike.troubleApi(ApiTrouble.CONFLICTS)),
  WATCHES_STALLED(2, Aim.NOBODY, Strike::stallWatches);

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
  final Consumer<Strike> effect;

  Fault(int weight, Aim aim, Consumer<Strike> effect) {
    this.weight = weight;
    this.aim = aim;
    this.effect = effect;
  }

  /** What this machine lacks for it. */
  Optional<String> missing() {
    if (this == SLOW_LINES && !Link.canBeSlow()) {
      return Optional.of("the kernel or tc (iproute2) has no token bucket filter");
    }
    return this == SLOW_DISKS && !SlowDisk.isAvailable()
        ? Optional.of("there is no strace, or it may not attach itself to a process")
        : Optional.empty();
  }
}
