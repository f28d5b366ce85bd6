package dev.requorum.operator.round;

import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.engine.MoveTurn;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.move.MoveProgress;
import dev.requorum.ports.Reason;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import java.time.Duration;
import java.util.Optional;

/**
 * The round of a cluster that an etcd moves into. It takes one turn of the move. Users, upkeep and
 * restores wait for its end, since they would change the source.
 */
record MoveRound(ClusterRound round, Wiring wiring, EtcdCluster cluster) {
  private static final Duration WHILE_IDLE = Duration.ofSeconds(5);

  Duration run(RecoveryRecord record) {
    Optional<MoveProgress> ended =
        cluster.move().filter(any -> !cluster.moving()).map(MoveProgress::of);
    if (ended.isPresent()) {
      wiring.status.write(cluster, withoutMembers(ended.get().reason(), ended.get().message()));
      return ClusterRound.WHILE_REFUSED;
    }
    Ensured ensured =
        round
            .obstacle()
            .or(
                () ->
                    wiring
                        .moves
                        .refusal(round.request().orElseThrow())
                        .map(why -> new Ensured.Refusal(Reason.INVALID_SPEC, why)))
            .orElseGet(
                () ->
                    Bootstrap.hasLived(record) ? round.ensureObjects(record) : new Ensured.Done());
    if (ensured instanceof Ensured.Refusal refused) {
      return standStill(refused.reason(), refused.why());
    }
    return ensured instanceof Ensured.Done
        ? wiring
            .moves
            .turn(round.request().orElseThrow())
            .map(this::afterTurn)
            .orElse(ClusterRound.AT_ONCE)
        : ClusterRound.WHILE_WAITING;
  }

  private Duration standStill(Reason reason, String why) {
    wiring.status.announceRefusal(cluster, reason, why);
    StatusReport report =
        cluster.moving()
            ? StatusReport.leftAlone(reason, why)
                .set(Finding.Type.RECOVERY_BLOCKED.is(true, reason, why))
            : withoutMembers(reason, why);
    new RoundWithoutTurn(wiring, cluster).end(report);
    return WHILE_IDLE;
  }

  private Duration afterTurn(MoveTurn move) {
    if (move.record().isEmpty()) {
      wiring.status.write(
          cluster,
          withoutMembers(move.reason(), move.message()).instructing(move.plan(), move.commands()));
      return WHILE_IDLE;
    }
    Turn turn = move.members().orElse(null);
    if (turn == null || move.record().get().phase() != MoveRecord.Phase.MOVING) {
      return ClusterRound.AT_ONCE;
    }
    StatusReport report =
        StatusReport.of(turn, round.certificates().condition(), Optional.empty())
            .set(progress(move.record().get()))
            .instructing(move.plan(), move.commands());
    if (turn.decision().blocked() && turn.record().ongoing().isEmpty()) {
      report.warn("move-%x".formatted(move.message().hashCode()), move.reason(), move.message());
    }
    new Subjects(wiring, cluster, turn, report).whileMoving();
    wiring.status.write(cluster, report);
    return turn.recheckAfter();
  }

  static Finding progress(MoveRecord move) {
    MoveProgress progress = MoveProgress.of(move);
    return Finding.Type.BOOTSTRAPPED.is(
        move.phase() == MoveRecord.Phase.MOVED_IN, progress.reason(), progress.message());
  }

  private static StatusReport withoutMembers(Reason reason, String message) {
    return StatusReport.leftAlone(reason, message)
        .set(Finding.Type.BOOTSTRAPPED.is(false, reason, message));
  }
}
