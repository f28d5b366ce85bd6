package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.Doubt;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Goes on with a rebuild that {@link LostDirectory} gave up for a lost volume, if that volume comes
 * back before any other data has served. The new directory may have writes that nothing else has.
 * Its report is withdrawn last, when no member can start on former data any more.
 */
public record ReturnedDirectory(RebuildContext context) {

  /** Makes that rebuild the current incident again, in the place of a loss that is observed. */
  public static Optional<Decision> reopen(Situation now) {
    return latestReturned(now)
        .filter(any -> now.assessment().verdict() == Verdict.LOST)
        .map(
            old ->
                now.with(Incidents.reopen(now.record(), old))
                    .decide(NextStep.hold(Reason.ADOPTING, isBack(old)), Situation.AT_ONCE));
  }

  /** Abandons a later rebuild of the same loss. */
  Optional<Decision> ifOfEarlierRebuild() {
    return latestReturned(context.now)
        .flatMap(old -> new AbandonedSurvivor(context).abandon(Reason.FRESHER_VOLUME, isBack(old)));
  }

  /**
   * The record has only the last volume of a member. After two restores to it, a volume that comes
   * back with the first directory looks like any other that was bound again.
   */
  List<Doubt> unknownVolumes() {
    return Incidents.withLostDirectory(context.now.record())
        .flatMap(old -> old.survivor().flatMap(one -> context.known.member(one.id())).stream())
        .distinct()
        .flatMap(member -> unknownVolume(member).stream())
        .toList();
  }

  private Optional<Doubt> unknownVolume(KnownMember member) {
    return MemberVolume.newClaim(member, context.workload)
        .filter(MemberVolume::wasMadeForAnotherClaim)
        .map(
            claim ->
                Doubt.of(
                    "claim " + claim.uid(),
                    "%s has a former volume again, which may have the writes of a rebuild that was reported lost. Copy its data, and "
                        .formatted(member.name())));
  }

  /** Of several directories of this loss that are back, the one that was given up last. */
  private static Optional<Incident> latestReturned(Situation now) {
    return Stream.concat(Incidents.withLostDirectory(now.record()), Stream.of(now.incident()))
        .filter(one -> hasReturned(one, now))
        .max(Comparator.comparing(one -> one.progress().since()));
  }

  /** The time of the look, unless a clock that went back would turn that order around. */
  static Instant afterThoseGivenUp(Situation now) {
    return Stream.concat(
            Stream.of(now.seen().at()),
            Incidents.withLostDirectory(now.record())
                .map(old -> old.progress().since().plusMillis(1)))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static boolean hasReturned(Incident incident, Situation now) {
    if (!incident.hasLostDirectory()
        || incident.restore().filter(made -> !made.unusable()).isEmpty()) {
      return false;
    }
    Recipient survivor = Recipient.of(incident.plan().orElseThrow());
    return !MemberVolume.isLost(survivor.name(), now.known().member(survivor.id()), now.workload())
        && now.workload().volume(survivor.name()).filter(one -> !one.terminating()).isPresent();
  }

  private static String isBack(Incident incident) {
    return "The volume of %s is back, so the rebuild goes on in %s"
        .formatted(
            incident.survivor().orElseThrow().name(), Words.directory(incident.newDirectory()));
  }

  /** Empty if the rebuild stays abandoned. */
  Optional<Decision> resume() {
    if (!mayHaveServedAgain()
        && !latestReturned(context.now).equals(Optional.of(context.incident))) {
      return Optional.empty();
    }
    return first(
        () -> context.mustBeKnown("The initial cluster", context.workload.initialCluster()),
        () -> context.pointsToNewDirectory() ? withdrawReport() : leaveFormerData());
  }

  /**
   * Somebody may have started members since they were pointed to it again. It then has the latest
   * writes, whichever other directory comes back.
   */
  private boolean mayHaveServedAgain() {
    return context.pointsToNewDirectory()
        && hasReturned(context.incident, context.now)
        && !new OutdatedCopy(context).statefulSetIsAsRecorded();
  }

  private Optional<Decision> leaveFormerData() {
    if (context.hasFormerQuorum()) {
      return Optional.empty();
    }
    String message = isBack(context.incident);
    return new CallOffMark(context)
        .resume(Reason.ADOPTING, message)
        .or(() -> stopAndPoint(message));
  }

  private Optional<Decision> stopAndPoint(String message) {
    Fence fence = new Fence(context);
    if (!fence.runsNobody()) {
      return first(
          () -> context.mustBeLost("stopping"),
          context::mustStartAgain,
          fence::mustNotBeRefused,
          () -> context.stopAll(message));
    }
    Action point =
        new Action.WriteInitialCluster(
            context.workload.told(), InitialCluster.sealed().in(context.newDirectory()));
    RestoreTry stopped =
        new OutdatedCopy(context).withStatefulSet(context.incident.restore().orElseThrow());
    return first(
        fence::mustHaveStopped,
        this::askIfFormerDataMayHaveServed,
        () ->
            context.noting(draft -> draft.restoring(stopped)).act(point, Reason.ADOPTING, message));
  }

  /** The cluster would then have two histories, and only a human can choose between them. */
  private Optional<Decision> askIfFormerDataMayHaveServed() {
    String hash =
        Sha256.toApprove(
            "return to %s at %d"
                .formatted(context.incident.id(), context.statefulSet.generation()));
    ClusterGoal goal = context.now.seen().goal();
    long withFormerData = context.known.members().stream().filter(this::mayHaveFormerData).count();
    if (!QuorumRule.mayBeMajority(withFormerData, context.known.voters().size())
        || goal.recovery().approvedPlan().equals(Optional.of(hash))) {
      return Optional.empty();
    }
    return context.block(
        Reason.AWAITING_APPROVAL,
        "The volume of %s is back with its rebuilt data, but members may have served on former data since. To keep their writes, put it aside. To use it, %s"
            .formatted(context.survivor.name(), goal.vocabulary().approval() + hash));
  }

  /** The volume on which a backup was restored has nothing of the former cluster. */
  private boolean mayHaveFormerData(KnownMember member) {
    return member.id().equals(context.survivor.id())
        ? context.incident.evidence().missing().stream()
            .noneMatch(one -> one.id().equals(member.id()) && one.missing() == Missing.GONE)
        : !hasHadAnotherClaimThroughout(member);
  }

  /** A lost volume can come back and be lost again. It cannot while a claim has its place. */
  private boolean hasHadAnotherClaimThroughout(KnownMember member) {
    return MemberVolume.claimIsGone(member.name(), Optional.of(member), context.workload)
        && context
            .workload
            .volume(member.name())
            .filter(claim -> claim.marks().directory().equals(context.newDirectory()))
            .isPresent();
  }

  private Optional<Decision> withdrawReport() {
    String message = isBack(context.incident);
    return new CallOffMark(context)
        .endAbandonment(message)
        .or(
            () ->
                context
                    .at(Step.ADOPT)
                    .noting(draft -> draft.resumed(context.now.seen().at()).outdatingDirectory())
                    .holdBriefly(Reason.ADOPTING, message));
  }
}
