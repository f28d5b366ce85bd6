package dev.requorum.core.internal.move;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.move.OldMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A move without a quorum. Kubernetes is no witness for the old members, so only a human can say
 * that they are off. That approval holds for one loss, and only while none of them answers.
 */
public record LostQuorum(MoveLook look) {
  /** Whether a recovery may take this turn, and count the old members as down. */
  public boolean mayRebuild() {
    return areOnlyOursLeft()
        && look.sides().move().lostAt().filter(at -> look.isApproved(subject(at))).isPresent();
  }

  /** Empty if a rebuild that has begun may go on towards its point of no return. */
  public Optional<NextStep> holdRebuild() {
    return areOldSilent()
        ? Optional.empty()
        : Optional.of(
            NextStep.block(
                Reason.MOVE_WITHOUT_QUORUM,
                "An old member may run again, so the rebuild waits: it could split the cluster. Bring a quorum back, or stop all old members for good"));
  }

  MoveStep next() {
    if (hasLeader()) {
      return MoveStep.waiting("Waiting until a quorum confirms the member list");
    }
    if (!areOnlyOursLeft()) {
      return MoveStep.of(
          NextStep.block(
              Reason.MOVE_WITHOUT_QUORUM,
              "No quorum answers. Nothing is rebuilt while an old member runs, or before a new one votes"));
    }
    Instant since = look.sides().move().lostAt().orElse(look.seen().at());
    return MoveStep.of(
            NextStep.block(
                Reason.MOVE_WITHOUT_QUORUM,
                "No quorum answers, and the old members may be alive or have later writes. Only if they are off and never start again, approve a rebuild without them"))
        .typing(List.of(look.approval(subject(since))))
        .noting(move -> move.withLostAt(Optional.of(since)));
  }

  private static String subject(Instant lostAt) {
    return "rebuild " + lostAt;
  }

  private boolean areOnlyOursLeft() {
    return !hasLeader()
        && areOldSilent()
        && look.assessment().voters().stream().map(Voter::name).anyMatch(look::isOurs);
  }

  private boolean areOldSilent() {
    return !look.servesPeers()
        && OldAddresses.forbidden(look.sides().move().members(), look.goal()).isEmpty()
        && look.sides().move().members().stream()
            .map(OldMember::name)
            .noneMatch(look.sides()::isAlive);
  }

  private boolean hasLeader() {
    return look.assessment().verdict() == Verdict.QUORATE
        || look.assessment().up().stream()
            .anyMatch(voter -> voter.status().flatMap(MemberStatus::leader).isPresent());
  }
}
