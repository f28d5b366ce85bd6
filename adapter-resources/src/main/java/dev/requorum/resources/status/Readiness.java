package dev.requorum.resources.status;

import static dev.requorum.resources.status.Finding.Type.AUTHENTICATION_ON;
import static dev.requorum.resources.status.Finding.Type.AVAILABLE;
import static dev.requorum.resources.status.Finding.Type.DEGRADED;
import static dev.requorum.resources.status.Finding.Type.PROGRESSING;
import static dev.requorum.resources.status.Finding.Type.READY;
import static dev.requorum.resources.status.Finding.Type.RECOVERING;
import static dev.requorum.resources.status.Finding.Type.RECOVERY_BLOCKED;

import dev.requorum.core.Decision;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.Finding.Truth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sums up the other conditions in {@code Ready}, the only one that Helm and Flux read. It is True
 * if clients can write, and the members are healthy and as the manifest asks. Otherwise it repeats
 * the cause that matters most. Upkeep, backups and a data loss that is over do not count.
 */
record Readiness(EtcdCluster cluster, StatusReport report) {

  Finding finding() {
    if (report.turn.isEmpty()) {
      Finding why = said(PROGRESSING);
      Truth truth = why.truth() == Truth.UNKNOWN ? Truth.UNKNOWN : Truth.FALSE;
      return READY.is(truth, why.reason(), why.message());
    }
    Turn turn = report.turn.get();
    return unless(RECOVERY_BLOCKED, Truth.FALSE)
        .or(() -> unless(RECOVERING, Truth.FALSE))
        .or(() -> report.unmet)
        .or(() -> unless(AVAILABLE, Truth.TRUE))
        .or(() -> change(turn.decision()))
        .or(() -> unless(DEGRADED, Truth.FALSE))
        .or(() -> pausedChange(turn))
        .or(() -> keptPod(turn))
        .or(() -> unreadyPod(turn))
        .or(this::authentication)
        .orElseGet(
            () ->
                READY.is(
                    true, Reason.AS_DESIRED, "All members are healthy, and as the manifest asks."));
  }

  private Optional<Finding> unless(Finding.Type type, Truth fine) {
    return Optional.of(said(type))
        .filter(found -> found.truth() != fine)
        .map(found -> READY.is(false, found.reason(), found.message()));
  }

  private static Optional<Finding> change(Decision decision) {
    return decision.reason() == Reason.AS_DESIRED || decision.reason() == Reason.PAUSED
        ? Optional.empty()
        : Optional.of(READY.is(false, decision.reason(), decision.message()));
  }

  /** A pause alone does not count: it would fail each release that has a paused cluster. */
  private static Optional<Finding> pausedChange(Turn turn) {
    boolean due =
        turn.assessment().voters().size() != turn.observation().goal().size()
            || pods(turn).anyMatch(turn.observation().workload()::isToRestart);
    return due && turn.decision().reason() == Reason.PAUSED
        ? Optional.of(READY.is(false, Reason.PAUSED, turn.decision().message()))
        : Optional.empty();
  }

  /**
   * The operator restarts no pod whose claim would go with it, and none of a small cluster without
   * claims.
   */
  private static Optional<Finding> keptPod(Turn turn) {
    String message = "Pod %s has an older template, and would lose its data in a restart.";
    return pods(turn)
        .filter(turn.observation().workload()::isToRestart)
        .findFirst()
        .map(pod -> READY.is(false, Reason.ROLLING_OUT, message.formatted(pod.name())));
  }

  /** A member answers the operator before Services lead to it. */
  private static Optional<Finding> unreadyPod(Turn turn) {
    return pods(turn)
        .filter(pod -> !pod.ready() || pod.terminating())
        .findFirst()
        .map(
            pod ->
                READY.is(
                    false,
                    Reason.ROLLING_OUT,
                    "Waiting for pod %s to %s."
                        .formatted(pod.name(), pod.terminating() ? "end" : "be ready")));
  }

  private Optional<Finding> authentication() {
    return report
        .finding(AUTHENTICATION_ON)
        .map(Finding::reason)
        .or(() -> AUTHENTICATION_ON.reasonIn(cluster))
        .filter(Reason.AUTHENTICATION_AWAITED::equals)
        .map(reason -> READY.is(false, reason, "Authentication is not on yet."));
  }

  private static Stream<PodView> pods(Turn turn) {
    return turn.observation().workload().pods().value().orElse(List.of()).stream();
  }

  private Finding said(Finding.Type type) {
    return report.finding(type).orElseThrow();
  }
}
