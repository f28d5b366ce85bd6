package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;

record DeletedUnderLeader(World world) implements Invariant {
  static final String PROMISE =
      "The operator decides to delete a volume with data only while it sees a quorum";

  void decided(Observation seen, Decision decision) {
    if (decision.action() instanceof Action.DiscardVolume) {
      forbid(
          !seen.etcd().linearizableMembers().isKnown(),
          "decided to discard a volume without a quorum");
    }
  }

  /** No operator can know that the leader ends while it stands still before it acts. */
  void discards(String member, Claim claim, OperatorProcess operator) {
    boolean led = !world.leaders().isEmpty() || operator.decidedUnderLeader;
    forbid(
        !led && !claim.directories.isEmpty(),
        "discarded the volume of %s while nobody leads",
        member);
  }
}
