package dev.requorum.core.internal.move;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.HashCheck;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Lets no member join or stop before all of today's voters were found to have the same data. A new
 * member copies the leader, so a move would turn the wrong data of one member into that of a
 * majority. For the same reason a majority proves nothing here.
 */
public record EqualData(MoveLook look, RecoveryRecord record) {

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
  private static final Duration AFTER_DIFFERENCE = Duration.ofMinutes(1);

  /** The revision at which the voters are to be compared now; empty if that is not due. */
  public OptionalLong due() {
    boolean allVote =
        look.assessment().missing().isEmpty()
            && look.assessment()
                .members()
                .filter(all -> all.stream().noneMatch(Member::learner))
                .isPresent();
    return allVote && !look.goal().goesBack() && !allAgree() && hasPaused()
        ? look.assessment().up().stream()
            .mapToLong(voter -> voter.status().orElseThrow().revision())
            .min()
        : OptionalLong.empty();
  }

  Optional<MoveStep> await() {
    Optional<HashCheck> different = ofTheseVoters().filter(check -> !check.differing().isEmpty());
    if (different.isPresent()) {
      List<String> names =
          look.assessment().voters().stream()
              .filter(voter -> different.get().differing().contains(voter.id()))
              .map(Voter::name)
              .toList();
      return Optional.of(
          MoveStep.refusing(
              Obstacle.of(
                  "Not all members have the same data: see %s. New members copy the leader, so a majority may be wrong. Stop no member before you know which data is right"
                      .formatted(Messages.names(names)))));
    }
    return allAgree()
        ? Optional.empty()
        : Optional.of(
            MoveStep.waiting("Comparing the data of all members. Each must give its hash"));
  }

  private boolean allAgree() {
    return ofTheseVoters()
        .filter(check -> check.complete() && check.differing().isEmpty())
        .isPresent();
  }

  private boolean hasPaused() {
    return record
        .hashCheck()
        .filter(check -> !check.complete() || ofTheseVoters().isPresent())
        .map(
            check ->
                Elapsed.atLeast(
                    check.complete() ? AFTER_DIFFERENCE : AFTER_FAILURE,
                    check.at(),
                    look.seen().at()))
        .orElse(true);
  }

  private Optional<HashCheck> ofTheseVoters() {
    List<MemberId> voters = look.assessment().voters().stream().map(Voter::id).toList();
    return record.hashCheck().filter(check -> check.voters().equals(voters));
  }
}
