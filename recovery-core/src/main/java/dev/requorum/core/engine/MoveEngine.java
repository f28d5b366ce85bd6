package dev.requorum.core.engine;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.move.LostQuorum;
import dev.requorum.core.internal.move.Move;
import dev.requorum.core.internal.move.MoveLook;
import dev.requorum.core.internal.move.MovePlan;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.move.MoveProgress;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the turns of a cluster that a running etcd moves into, in the place of a {@link
 * RecoveryEngine} and with its guarantees. That takes over when the record says {@code MOVED_IN}.
 *
 * <p>Create the cluster's objects only when its {@link dev.requorum.ports.record.RecoveryRecord}
 * says that it is bootstrapped: then they are sealed, and run no pod. Take no turn while the goal
 * has a {@link MoveGoal#refusal}.
 */
public record MoveEngine(Ports ports, MovePorts source, TurnListener listener) {
  /**
   * One turn for one cluster.
   *
   * @return empty if another process stored a record meanwhile: nothing was done, observe again
   * @throws dev.requorum.ports.PortFailure if a record cannot be read or stored: nothing was done
   */
  public Optional<MoveTurn> turn(MoveGoal goal, RecoveryPolicy policy) {
    SourceObserver observer = new SourceObserver(source, goal, policy.probeLimits());
    MoveRecord move = source.records().load(goal.ref()).orElse(null);
    if (move == null) {
      return plan(goal.ref(), MovePlan.of(observer.survey()));
    }
    if (move.phase() != MoveRecord.Phase.MOVING) {
      return Optional.of(ended(move));
    }
    Versioned stored = ports.records().load(goal.ref());
    return switch (stored.record().ongoing().map(Incident::phase).orElse(Phase.COMPLETED)) {
      case REBUILDING ->
          stored.record().incident().flatMap(Incident::noReturnAt).isPresent()
              ? rebuild(goal, policy, move, stored)
              : rebuildUnlessOldAnswer(
                  observer.look(ports, move, stored.record().lastKnown()), stored, policy);
      case SCALING_OUT -> {
        MoveRecord over = move.ended(MoveRecord.Phase.MOVED_IN);
        yield store(goal.ref(), move, over) ? Optional.of(ended(over)) : Optional.empty();
      }
      case DETECTING, COMPLETED -> {
        MoveLook look = observer.look(ports, move, stored.record().lastKnown());
        yield new LostQuorum(look).mayRebuild()
            ? rebuild(goal, policy, move, stored)
            : step(observer, look, stored, policy);
      }
    };
  }

  private Optional<MoveTurn> plan(ClusterRef cluster, MovePlan plan) {
    if (plan.begun().isPresent()
        && !source.records().replace(cluster, Optional.empty(), plan.begun().get())) {
      return Optional.empty();
    }
    return Optional.of(
        new MoveTurn(
            plan.begun(),
            Optional.empty(),
            plan.reason(),
            plan.message(),
            plan.lines(),
            plan.commands()));
  }

  private Optional<MoveTurn> step(
      SourceObserver observer, MoveLook look, Versioned stored, RecoveryPolicy policy) {
    ClusterRef cluster = look.goal().ref();
    Move move = new Move(look, stored.record(), policy);
    Move.Next next = move.decide();
    OptionalLong toCompare = move.revisionToCompare(next);
    if (toCompare.isPresent()) {
      next = move.compared(next, observer.hashes(ports, look, toCompare.getAsLong()));
    }
    Decision decision = next.decision();
    listener.decided(look.seen(), stored.record(), decision);
    boolean current =
        decision.next().equals(stored.record())
            ? ports.records().load(cluster).record().equals(stored.record())
            : ports.records().store(cluster, decision.next(), stored.version()).isPresent();
    if (!current || !store(cluster, look.sides().move(), next.move())) {
      return Optional.empty();
    }
    listener.recorded(look.seen(), stored.record(), decision);
    Optional<Turn.Trouble> trouble = new MoveEffects(ports, observer, look).act(decision.action());
    listener.acted(look.seen(), stored.record(), decision);
    Duration recheck = trouble.isPresent() ? policy.incidentInterval() : decision.recheckAfter();
    return Optional.of(
        taken(
            next.move(),
            new Turn(look.seen(), look.assessment(), decision, trouble, recheck),
            next.commands()));
  }

  private boolean store(ClusterRef cluster, MoveRecord seen, MoveRecord next) {
    return next.equals(seen)
        ? source.records().load(cluster).equals(Optional.of(seen))
        : source.records().replace(cluster, Optional.of(seen), next);
  }

  /**
   * The recovery asks only our members, and those are stopped by now. So it is shown a quorum that
   * is back.
   */
  private Optional<MoveTurn> rebuildUnlessOldAnswer(
      MoveLook look, Versioned stored, RecoveryPolicy policy) {
    MoveRecord move = look.sides().move();
    if (look.assessment().verdict() == Verdict.QUORATE) {
      Observation seen = look.seen();
      Observation withRestore =
          new Observation(
              seen.at(),
              seen.goal(),
              seen.workload(),
              seen.etcd(),
              ports.restoration().find(look.goal().ref()));
      return new RecoveryEngine(ports, listener)
          .turn(withRestore, stored, policy)
          .map(turn -> taken(move, turn, List.of()));
    }
    return new LostQuorum(look)
        .holdRebuild()
        .map(hold -> hold.decided(stored.record(), policy.incidentInterval(), List.of()))
        .map(
            held ->
                new Turn(
                    look.seen(), look.assessment(), held, Optional.empty(), held.recheckAfter()))
        .map(turn -> taken(move, turn, List.of()))
        .or(() -> rebuild(look.goal(), policy, move, stored));
  }

  private Optional<MoveTurn> rebuild(
      MoveGoal goal, RecoveryPolicy policy, MoveRecord move, Versioned stored) {
    Set<MemberId> off = move.members().stream().map(OldMember::id).collect(Collectors.toSet());
    ClusterGoal without =
        goal.cluster().withRecovery(goal.cluster().recovery().withStoppedOutsiders(off));
    return new RecoveryEngine(ports, listener)
        .turn(without, policy, stored)
        .map(turn -> taken(move, turn, List.of()));
  }

  private static MoveTurn taken(MoveRecord move, Turn turn, List<String> commands) {
    return new MoveTurn(
        Optional.of(move),
        Optional.of(turn),
        turn.decision().reason(),
        turn.decision().message(),
        List.of(),
        commands);
  }

  private static MoveTurn ended(MoveRecord move) {
    MoveProgress end = MoveProgress.of(move);
    return new MoveTurn(
        Optional.of(move), Optional.empty(), end.reason(), end.message(), List.of(), List.of());
  }
}
