package dev.requorum.core.internal.move;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.growth.OwnMembers;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.move.MoveRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Takes the new members out of the source again. Their claims stay: without a new voter, nothing
 * proves that the old members have not started anew.
 */
record WayBack(MoveLook look, OwnMembers own, Departures departures) {
  private static final String WHY = "since the move goes back";
  private static final String CLIENTS = "clients back";

  MoveStep next() {
    return NextStep.<MoveStep>first(
            () -> remove(Member::learner),
            () -> own.seal().map(MoveStep::of),
            this::removeStoppedUnlessLast,
            departures::awaitOld,
            this::moveClientsBack,
            () -> remove(one -> !look.answers(one)),
            () -> own.runMembersOnly().map(MoveStep::of),
            departures::awaitAll,
            () -> look.ours().stream().max(Comparator.comparing(Member::podName)).map(this::leave))
        .orElse(MoveStep.ending(MoveRecord.Phase.MOVED_BACK));
  }

  private Optional<MoveStep> remove(Predicate<Member> which) {
    return look.ours().stream().filter(which).findFirst().map(one -> MoveStep.removing(one, WHY));
  }

  private Optional<MoveStep> removeStoppedUnlessLast() {
    return look.old().stream().anyMatch(look::answers)
        ? departures.removeStopped()
        : Optional.of(
            MoveStep.asking(
                "No old member answers, so the move cannot go back. Start one with its data, or remove goBack",
                List.of()));
  }

  private Optional<MoveStep> moveClientsBack() {
    if (look.sides().move().clientsMoved()) {
      return Optional.of(
          look.isApproved(CLIENTS)
              ? MoveStep.waiting("The clients use the old members")
                  .noting(next -> next.withClientsMoved(false))
              : MoveStep.asking(
                  "Point all clients back at the old members, and confirm that",
                  List.of(look.approval(CLIENTS))));
    }
    return Optional.of(look.pointingServicesBack())
        .filter(commands -> !commands.isEmpty())
        .map(commands -> MoveStep.asking("Point the Service back at the old members", commands));
  }

  private MoveStep leave(Member voter) {
    int before = look.sides().move().plan().size();
    String fewer = "back to " + look.old().stream().map(Member::id).toList();
    if (look.assessment().voters().size() <= before && !look.isApproved(fewer)) {
      return MoveStep.asking(
          "The source has %d of its %d members. Add the others again with empty disks, or confirm that it goes on without them"
              .formatted(look.old().size(), before),
          List.of(look.approval(fewer)));
    }
    return departures.handOver(voter, look.old()).orElse(MoveStep.removing(voter, WHY));
  }
}
