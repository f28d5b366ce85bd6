package dev.requorum.core.internal.growth;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Optional;

/**
 * The rules of {@link Growth} for the cluster's own members, while a move decides when they join.
 * It needs a confirmed member list, and a StatefulSet, pods and claims that were read.
 */
public final class OwnMembers {
  private final GrowthContext context;
  private final Seal seal;
  private final LostVolumes lostVolumes;
  private final Learners learners;

  public OwnMembers(
      Observation seen, Assessment assessment, RecoveryRecord record, RecoveryPolicy policy) {
    context = new GrowthContext(seen, assessment, record, policy);
    seal = new Seal(context);
    lostVolumes = new LostVolumes(context, policy.downGracePeriod());
    learners = new Learners(context, seal, lostVolumes);
  }

  /** Starts and promotes the learner, and removes a member that has lost its volume. */
  public Optional<NextStep> bringUp() {
    return NextStep.first(learners::bringUp, seal::close, lostVolumes::replaceVoter);
  }

  public Optional<NextStep> seal() {
    return seal.close();
  }

  /** Adds the next learner; empty if the cluster has all its own members. */
  public Optional<NextStep> add() {
    return learners.add();
  }

  public Optional<NextStep> runMembersOnly() {
    return context.runMembersOnly();
  }
}
