package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Gives the voters that run time to elect a leader, if they are a majority once one member is
 * removed. A restarted voter does not tell its member list, so it may be the only one that knows of
 * that removal.
 */
record PendingElection(RebuildContext context) {

  /** By default, a voter asks for votes after two seconds at most. */
  private static final Duration ELECTION = Duration.ofSeconds(3);

  Optional<Decision> mustHaveHadTime() {
    List<Voter> voters = context.assessment.voters();
    long running = voters.stream().filter(Voter::runs).count();
    List<String> restarted = voters.stream().filter(Voter::awaitsLeader).map(Voter::name).toList();
    if (restarted.isEmpty() || running < 2 || running < QuorumRule.majority(voters.size() - 1)) {
      return Optional.empty();
    }
    Instant now = context.now.seen().at();
    RebuildContext waiting =
        context.incident.reason() == Reason.WAITING_GRACE_PERIOD
            ? context
            : context.noting(draft -> draft.restartingStep(now));
    Duration waited = Duration.between(waiting.incident.progress().since(), now);
    return waited.abs().compareTo(ELECTION) < 0
        ? waiting.hold(
            Reason.WAITING_GRACE_PERIOD,
            "Waiting %d s for an election, since %s may know of a member that was removed"
                .formatted(ELECTION.toSeconds(), Messages.names(restarted)))
        : Optional.empty();
  }
}
