package dev.requorum.core.internal.move;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.growth.OwnMembers;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.move.MoveRecord;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a move, as a list of conditions. Two new members vote before the first old one
 * stops, and clients keep two old members until all new ones vote. For three members, the old and
 * new voters are 3+1, 3+2, 2+2, 2+3, 1+3 and 0+3.
 */
record WayIn(MoveLook look, OwnMembers own, Departures departures, EqualData data) {
  private static final int AHEAD = 2;
  private static final String CLIENTS = "clients";

  MoveStep next() {
    Optional<NextStep> joining = own.bringUp();
    return NextStep.<MoveStep>first(
            departures::removeStopped,
            () ->
                joining
                    .filter(step -> !step.waits() && !(step.action() instanceof Action.Promote))
                    .map(MoveStep::of),
            departures::awaitOld,
            () ->
                Obstacle.inSource(look.set(), look.seen().etcd())
                    .findFirst()
                    .map(MoveStep::refusing),
            () -> joining.map(step -> awaitConnections(step).orElse(MoveStep.of(step))),
            departures::awaitAll,
            this::awaitBackup,
            data::await,
            () -> own.runMembersOnly().map(MoveStep::of),
            () -> isAhead() ? Optional.empty() : own.add().map(MoveStep::of),
            this::moveClients)
        .orElseGet(departures::stopNext);
  }

  private boolean isAhead() {
    return look.ours().size() >= AHEAD
        && look.assessment().voters().size() >= look.goal().cluster().size() + AHEAD;
  }

  /** etcd promotes a learner that only the leader reaches. */
  private Optional<MoveStep> awaitConnections(NextStep step) {
    if (!(step.action() instanceof Action.Promote promote)) {
      return Optional.empty();
    }
    Member learner =
        look.ours().stream()
            .filter(one -> one.id().equals(promote.learner()))
            .findFirst()
            .orElseThrow();
    return look.old().stream()
        .filter(
            old ->
                Optional.ofNullable(look.metrics().get(old.name()))
                    .flatMap(Fact::value)
                    .filter(metrics -> metrics.peers().contains(learner.id()))
                    .isEmpty())
        .findFirst()
        .map(
            old ->
                MoveStep.waiting(
                    "Waiting until the metrics of %s show a connection to %s. If that lasts, check DNS, firewalls and NetworkPolicies"
                        .formatted(old.name(), learner.peerUrls().get(0))));
  }

  private Optional<MoveStep> awaitBackup() {
    return Optional.of(
            MoveStep.waiting("Waiting for a backup of the source. See condition BackedUp"))
        .filter(any -> look.goal().awaitsBackup());
  }

  private Optional<MoveStep> moveClients() {
    MoveRecord move = look.sides().move();
    if (look.ours().size() < look.goal().cluster().size() || move.clientsMoved()) {
      return Optional.empty();
    }
    if (move.plan().services().isEmpty()) {
      return Optional.of(
          look.isApproved(CLIENTS)
              ? MoveStep.waiting("The clients use the new members")
                  .noting(next -> next.withClientsMoved(true))
              : MoveStep.asking(
                  "All new members vote. Point all clients at status.clientURL, and confirm that",
                  List.of(look.approval(CLIENTS))));
    }
    return Optional.of(look.pointingServices())
        .filter(commands -> !commands.isEmpty())
        .map(
            commands ->
                MoveStep.asking(
                    "All new members vote. Point the Service at them, and all clients that list the names of old pods",
                    commands));
  }
}
