package dev.requorum.core.internal.move;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.growth.Rollout;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.move.SourceObjects;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The rules by which a member leaves a cluster that has a quorum, in both directions of a move. */
record Departures(MoveLook look) {
  /**
   * Removes an old member that has stopped. Silence alone proves nothing: its StatefulSet was
   * scaled down and its pod is gone, or a human says that it has stopped.
   */
  Optional<MoveStep> removeStopped() {
    return look.old().stream()
        .filter(one -> !look.sides().isAlive(one.podName()))
        .filter(one -> look.isApproved(stopOf(one)) || (isScaledAway(one) && !hasPod(one)))
        .findFirst()
        .map(one -> MoveStep.removing(one, "which has stopped"));
  }

  /** Waits for each old member that is no voter, does not answer, or is about to stop. */
  Optional<MoveStep> awaitOld() {
    return look.old().stream()
        .filter(one -> isScaledAway(one) || !look.answers(one) || one.learner())
        .findFirst()
        .map(this::await);
  }

  private MoveStep await(Member old) {
    if (isScaledAway(old)) {
      return MoveStep.waiting(
          "Waiting until the old member %s has stopped, and its pod is gone"
              .formatted(old.podName()));
    }
    if (look.answers(old)) {
      return MoveStep.asking(
          "The old member %s is a learner. Promote or remove it".formatted(old.podName()),
          List.of());
    }
    return look.seen()
        .etcd()
        .refusal(old.podName())
        .map(
            words ->
                MoveStep.refusing(
                    Obstacle.of(
                        "The old member %s refuses the operator: %s. Correct its login"
                            .formatted(old.podName(), words))))
        .orElse(
            MoveStep.asking(
                "The old member %s does not answer. Bring it back, or confirm that it has stopped for good"
                    .formatted(old.podName()),
                List.of(look.approval(stopOf(old)))));
  }

  /** Waits until all voters follow the leader closely, so that the cluster can do without one. */
  Optional<MoveStep> awaitAll() {
    return Rollout.obstacle(look.seen(), look.assessment())
        .map(why -> MoveStep.waiting("Waiting for all members: " + why));
  }

  /** Asks a human to stop the next old member. A StatefulSet can only stop its last pod. */
  MoveStep stopNext() {
    Member next =
        Collections.max(
            look.old(),
            Comparator.comparing((Member one) -> ordinal(one).orElse(-1))
                .thenComparing(Member::podName));
    String last = look.old().size() == 1 ? ". It is the last one, so this ends the way back" : "";
    return handOver(next, look.ours())
        .orElseGet(
            () ->
                ordinal(next)
                    .flatMap(
                        at ->
                            set().map(set -> Commands.scale(set.ref(), at - set.window().start())))
                    .map(
                        scale ->
                            MoveStep.asking(
                                "Stop the old member " + next.podName() + last, List.of(scale)))
                    .orElse(
                        MoveStep.asking(
                            "Stop the old member %s for good, and confirm that%s"
                                .formatted(next.podName(), last),
                            List.of(look.approval(stopOf(next))))));
  }

  /** Writes can fail while the leadership moves, so it goes to a member that stays. */
  Optional<MoveStep> handOver(Member leaving, List<Member> staying) {
    if (!look.leads(leaving)) {
      return Optional.empty();
    }
    Member successor = staying.get(0);
    MemberEndpoint leader = look.seen().etcd().answer(leaving.podName()).orElseThrow().endpoint();
    return Optional.of(
        MoveStep.of(
            NextStep.act(
                new Action.MoveLeader(leader, successor.id()),
                Reason.MOVING,
                "Moving the leadership from %s to %s"
                    .formatted(leaving.podName(), successor.podName()))));
  }

  private static String stopOf(Member old) {
    return "stopped " + old.id();
  }

  /** A member that has never started was just added, and its pod is yet to come. */
  private boolean isScaledAway(Member old) {
    return !old.name().isEmpty()
        && ordinal(old).filter(at -> !set().orElseThrow().window().contains(at)).isPresent();
  }

  private boolean hasPod(Member old) {
    SourceObjects.OldSet set = set().orElseThrow();
    return set.pods().contains(set.ref().memberName(ordinal(old).orElseThrow()));
  }

  private Optional<Integer> ordinal(Member old) {
    return set().flatMap(set -> OldAddresses.ordinal(old, set.ref()));
  }

  private Optional<SourceObjects.OldSet> set() {
    return look.set().value().flatMap(found -> found);
  }
}
