package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.act;
import static dev.requorum.core.internal.NextStep.block;
import static dev.requorum.core.internal.NextStep.first;
import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.volumes.CopiedData;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.record.RecoveryRecord;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Brings a cluster with a quorum to the desired membership, one step at a time. It promotes each
 * learner before it adds the next, and removes a member before its replica. Both normal
 * reconciliation and a recovery's scale-out use it.
 *
 * <p>It acts only on a non-empty member list that a quorum confirmed in this observation.
 */
public final class Growth {

  private final GrowthContext context;
  private final Seal seal;
  private final LostVolumes lostVolumes;
  private final Learners learners;
  private final Alarms alarms;
  private final BadData badData;
  private final ByHand byHand;

  private Growth(GrowthContext context) {
    this.context = context;
    this.seal = new Seal(context);
    this.lostVolumes = new LostVolumes(context, context.policy.downGracePeriod());
    this.learners = new Learners(context, seal, lostVolumes);
    this.alarms = new Alarms(context);
    this.badData = new BadData(context);
    this.byHand = new ByHand(context);
  }

  /**
   * The next step; empty if the membership is as desired.
   *
   * @param record updated with this observation
   */
  public static Optional<NextStep> next(
      Observation seen, Assessment assessment, RecoveryRecord record, RecoveryPolicy policy) {
    if (assessment.members().orElse(List.of()).isEmpty()) {
      String message = "No quorum confirmed the member list: " + whyUnconfirmed(seen, assessment);
      return Optional.of(hold(Reason.MEMBER_LIST_UNUSABLE, message));
    }
    if (!seen.workload().statefulSet().isKnown() || !seen.workload().pods().isKnown()) {
      return Optional.of(GrowthContext.unreadable("The StatefulSet or its pods"));
    }
    return seen.workload().statefulSet().value().orElseThrow().isPresent()
        ? new Growth(new GrowthContext(seen, assessment, record, policy)).next()
        : Optional.of(hold(Reason.WORKLOAD_MISSING, "The StatefulSet does not exist"));
  }

  private static String whyUnconfirmed(Observation seen, Assessment assessment) {
    if (assessment.verdict() == Verdict.UNDETERMINED) {
      return assessment.why();
    }
    return Words.quote(
        seen.etcd().linearizableMembers().why().orElse("it is empty or another cluster's"));
  }

  /** The record to store before this step is taken. */
  public static RecoveryRecord noting(NextStep step, RecoveryRecord record, Instant at) {
    return Replacing.noting(step, record, at);
  }

  private Optional<NextStep> next() {
    return first(
        this::leaveOriginalAlone,
        this::disarmLeftover,
        alarms::removeLearner,
        alarms::clearNeedless,
        byHand::removeUnstartedVoter,
        this::runAllVoters,
        byHand::correctHost,
        this::correctPeerUrl,
        learners::removeSurplus,
        () -> Replacing.finish(context),
        () -> badData.replaceDamaged(/* learners= */ true),
        learners::bringUp,
        seal::close,
        lostVolumes::replaceVoter,
        () -> badData.replaceDamaged(/* learners= */ false),
        badData::replaceCorrupt,
        byHand::removeOutsider,
        alarms::awaitEqualData,
        badData::awaitEqualData,
        badData::awaitFirstComparison,
        this::awaitAllButJoining,
        this::runMembersOnly,
        learners::add,
        this::awaitAll,
        this::removeSurplusVoter);
  }

  /** Members that run on copied data take part in the cluster that it was copied from. */
  private Optional<NextStep> leaveOriginalAlone() {
    List<URI> peerUrls = context.members.stream().flatMap(m -> m.peerUrls().stream()).toList();
    return CopiedData.original(peerUrls, context.cluster)
        .map(original -> block(Reason.COPIED_VOLUMES, CopiedData.advice(original.toString())));
  }

  /** A leftover flag would drop the other members at the next restart. */
  private Optional<NextStep> disarmLeftover() {
    String message = "Removing --force-new-cluster, since no recovery is under way";
    return context.statefulSet.armed()
        ? Optional.of(act(new Action.Disarm(context.statefulSet), Reason.DISARMING, message))
        : Optional.empty();
  }

  private Optional<NextStep> runAllVoters() {
    return StoppedVoters.run(context.seen, context.assessment.voters().stream().map(Voter::name));
  }

  /**
   * Updates the peer URL of a voter that restarted with TLS, so that the others can reach it. Skips
   * learners: before 3.5.31 and 3.6.12, etcd lists an updated learner as a voter.
   */
  private Optional<NextStep> correctPeerUrl() {
    for (Member member : context.ours) {
      if (!member.learner() && !context.isListedAtItsUrl(member)) {
        URI url = context.peerUrl(member);
        return Optional.of(
            act(
                new Action.UpdatePeerUrl(member.id(), url),
                Reason.ROLLING_OUT,
                "Listing member %s under %s, where it serves now"
                    .formatted(member.podName(), url)));
      }
    }
    return Optional.empty();
  }

  /**
   * Stops non-member pods at the window's edges. They have left, or must join with an empty disk.
   */
  private Optional<NextStep> runMembersOnly() {
    return context.ours.isEmpty() ? Optional.empty() : context.runMembersOnly();
  }

  /**
   * A member that was just promoted serves clients seconds later: the next one is added meanwhile.
   */
  private Optional<NextStep> awaitAllButJoining() {
    return await(voter -> !context.newVoters().isJoining(voter));
  }

  private Optional<NextStep> awaitAll() {
    return await(voter -> true);
  }

  private Optional<NextStep> await(Predicate<Voter> which) {
    return context.assessment.missing().stream().filter(which).findFirst().map(this::waitFor);
  }

  private NextStep waitFor(Voter voter) {
    if (context.newVoters().isJoining(voter)) {
      return hold(
          Reason.STARTING_LEARNER,
          "Waiting for new member %s to serve clients".formatted(voter.name()));
    }
    String untilReplaced =
        lostVolumes
            .awaitedUntil(voter.id(), voter.name())
            .map(at -> at.truncatedTo(ChronoUnit.SECONDS))
            .map(at -> ". It is replaced at %s unless its volume comes back".formatted(at))
            .orElse("");
    return hold(
        context.known.bootstrapped() ? Reason.MEMBER_UNHEALTHY : Reason.BOOTSTRAPPING,
        "Waiting for member %s: %s%s".formatted(voter.name(), voter.detail(), untilReplaced));
  }

  private Optional<NextStep> removeSurplusVoter() {
    return context.ours.stream()
        .filter(member -> context.ordinal(member) >= context.size)
        .max(Comparator.comparing(context::ordinal))
        .map(this::remove);
  }

  private NextStep remove(Member voter) {
    String message = "Removing member %s to shrink to %d".formatted(voter.podName(), context.size);
    return act(new Action.Remove(voter.id()), Reason.REMOVING_MEMBER, message);
  }
}
