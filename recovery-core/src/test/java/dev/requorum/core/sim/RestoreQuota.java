package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.record.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A quota that accepts only smaller restore pods. It checks that nothing is left out before a
 * minute is over, and that the report names what was.
 */
final class RestoreQuota {

  static final int TOP_UP = 1;
  static final int DRAINING = 2;
  static final int SESSIONS = 4;
  static final int ALL = TOP_UP | DRAINING | SESSIONS;
  static final String REFUSAL = "exceeded quota: small-pods";

  /** A pod with one of these parts is refused. */
  int refusedParts;

  boolean answersDryRuns = true;

  // By directory.
  private final Map<String, Integer> wanted = new HashMap<>();
  private final Map<String, Integer> leftOut = new HashMap<>();
  private final Map<String, Instant> firstRefused = new HashMap<>();
  private final Set<String> waitedFor = new HashSet<>();
  private final World world;

  RestoreQuota(World world) {
    this.world = world;
  }

  Optional<String> refusal(RestoreOrder order) {
    if (world.kube.refusesPods) {
      return Optional.of(ControlPlane.REFUSAL);
    }
    if ((parts(order) & refusedParts) == 0) {
      return Optional.empty();
    }
    wanted.merge(order.directory(), parts(order), (one, other) -> one | other);
    return Optional.of(REFUSAL);
  }

  /**
   * The minute is that of the clock of the operator that first orders less. Others repeat its
   * record.
   */
  void decided(Instant at, Decision decision) {
    decision
        .next()
        .incident()
        .flatMap(Incident::newDirectory)
        .filter(wanted::containsKey)
        .ifPresent(
            directory ->
                firstRefused.merge(
                    directory, at, (one, other) -> one.isBefore(other) ? one : other));
    if (decision.action() instanceof Action.Restore restore
        && missingIn(restore.order()) != 0
        && waitedFor.add(restore.order().directory())) {
      world.checks.fullRestore.ordersLess(
          Duration.between(firstRefused.get(restore.order().directory()), at));
    }
  }

  /** The operator has to wait a minute for each try that was refused. */
  int secondsToWait() {
    return 60 * firstRefused.size();
  }

  void created(RestoreOrder order) {
    leftOut.put(order.directory(), missingIn(order));
    if (missingIn(order) != 0) {
      world.report.count("smaller restore pods");
    }
  }

  /** Whether the directory of this incident lacks the part because of the quota. */
  boolean prevented(Incident incident, int part) {
    return (incident.newDirectory().map(leftOut::get).orElse(0) & part) != 0;
  }

  private int missingIn(RestoreOrder order) {
    return wanted.getOrDefault(order.directory(), 0) & ~parts(order);
  }

  private static int parts(RestoreOrder order) {
    return (order.timeline().isPresent() ? TOP_UP : 0)
        | (order.drains() ? DRAINING : 0)
        | (order.longestSession().isPresent() ? SESSIONS : 0);
  }
}
