package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.LossEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    List<String> running = voters.stream().filter(Voter::runs).map(Voter::name).toList();
    List<String> restarted = voters.stream().filter(Voter::awaitsLeader).map(Voter::name).toList();
    if (restarted.isEmpty()
        || running.size() < 2
        || !QuorumRule.mayBeMajority(running.size(), voters.size())) {
      return Optional.empty();
    }
    Instant now = context.now.seen().at();
    RebuildContext waiting = withTimeFor(running, now);
    return !Elapsed.atLeast(ELECTION, waiting.incident.progress().since(), now)
        ? waiting.hold(
            Reason.WAITING_GRACE_PERIOD,
            "Waiting %d s for an election, since %s may know of a member that was removed"
                .formatted(ELECTION.toSeconds(), Messages.names(restarted)))
        : Optional.empty();
  }

  /** Each voter begins the time once, so the wait ends however often the fence is held up. */
  private RebuildContext withTimeFor(List<String> running, Instant now) {
    LossEvidence was = context.incident.evidence();
    List<String> all = Stream.concat(was.electing().stream(), running.stream()).distinct().toList();
    return all.equals(was.electing())
        ? context
        : context.noting(draft -> draft.withEvidence(was.withElecting(all)).restartingStep(now));
  }
}
