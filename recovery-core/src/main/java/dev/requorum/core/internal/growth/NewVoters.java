package dev.requorum.core.internal.growth;

import dev.requorum.core.Observation;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.LastKnown;

/** A learner that was just promoted takes some seconds to serve clients. That is no failure. */
public record NewVoters(Observation seen, LastKnown known) {

  /** Whether the voter serves its peers, and has never served clients yet. */
  public boolean isJoining(Voter voter) {
    return known.bootstrapped()
        && !wasSeen(voter.id())
        && seen.etcd().servesPeersOnly(voter.name(), known.clusterId());
  }

  boolean wasSeen(MemberId member) {
    return known
        .member(member)
        .filter(one -> one.seenAt().isPresent() || one.revision() > 0)
        .isPresent();
  }
}
