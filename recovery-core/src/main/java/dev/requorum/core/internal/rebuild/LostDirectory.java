package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.Obstacle;
import dev.requorum.core.internal.fence.Role;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Gives up a new directory after the point of no return, if it is damaged or its volume is lost.
 * The survivor may have served in it unseen, so that is a data loss of its own. If another voter
 * has its former data, a human decides by choosing the survivor.
 */
record LostDirectory(RebuildContext context) {

  private static final String CHOOSE = "To begin again from former data, choose the survivor";

  /** Empty if the rebuild goes on, or waits for a human. */
  Optional<Decision> giveUp() {
    return context.volumeIsLost() ? withoutVolume() : ifDamaged();
  }

  private Optional<Decision> withoutVolume() {
    if (LastBackup.obstacle(context.now).isEmpty()) {
      return giveUp("only a backup is left");
    }
    return chosen()
        .filter(name -> mayBeAlive().isEmpty())
        .flatMap(name -> giveUp(name + " was chosen as the survivor"));
  }

  /** Says how to go on without the survivor's volume; empty if there is nothing to choose. */
  Optional<Decision> askForChoice() {
    if (!needsChoice()) {
      return Optional.empty();
    }
    return mayBeAlive()
        .or(
            () ->
                context.block(
                    Reason.NO_SURVIVOR,
                    "The volume of %s, the survivor, is lost, and no other member has what was written since the rebuild. Bring it back. %s"
                        .formatted(context.survivor.name(), CHOOSE)));
  }

  /** That includes the survivor, which may serve on a silent node. */
  private Optional<Decision> mayBeAlive() {
    return Plan.unreachable(context.now, voter -> true).map(context.now::within);
  }

  private Optional<Decision> ifDamaged() {
    Optional<String> damage =
        context
            .now
            .disks()
            .damageOfNewDirectory(context.survivor.id())
            .map("its new directory "::concat);
    if (damage.isEmpty() || !needsChoice() || chosen().isPresent()) {
      return damage.flatMap(
          why ->
              new LostDirectory(context.noting(IncidentDraft::withUnusableDirectory)).giveUp(why));
    }
    return context.block(
        Reason.VERIFYING,
        "%s does not start, since %s. %s".formatted(context.survivor.name(), damage.get(), CHOOSE));
  }

  private boolean needsChoice() {
    return context.isPastNoReturn()
        && !context.incident.served()
        && new AbandonedSurvivor(context).canBeReplaced();
  }

  private Optional<String> chosen() {
    return context
        .now
        .chosenSurvivor()
        .filter(
            name ->
                needsChoice()
                    && new AbandonedSurvivor(context).votersWithVolume().anyMatch(name::equals));
  }

  private Optional<Decision> giveUp(String why) {
    String lost =
        "%s lost its data after %s, and %s"
            .formatted(
                context.survivor.name(),
                context.incident.served() ? "it had served again" : "the point of no return",
                why);
    if (context.incident.served()) {
      return lostAfterServing(lost);
    }
    DataLoss loss = LossAccount.ofLostDirectory(context.now.seen(), context.now.record());
    RebuildContext noted =
        new Fence(context).beginningDelay().noting(draft -> draft.withDataLoss(loss));
    return new AbandonedSurvivor(noted).abandon(Reason.SURVIVOR_LOST, lost);
  }

  /** Makes sure that the survivor has ended, before members can start on former data. */
  Optional<Decision> leave() {
    if (!context.hasLostItsDirectory() || !context.pointsToNewDirectory()) {
      return Optional.empty();
    }
    List<Obstacle> left = context.now.processes().holdingUp(FenceRule.FORMER_DATA);
    return first(
        () ->
            left.stream()
                .filter(one -> one.is(Role.REBUILT_SURVIVOR))
                .findFirst()
                .flatMap(this::awaitEnd),
        () -> left.stream().anyMatch(one -> one.is(Role.SURVIVOR_POD)) ? stop() : Optional.empty(),
        new PodsWithFlag(context)::mustBeGone);
  }

  /** Waits until Kubernetes would have noticed a silent node, and then while any node is silent. */
  private Optional<Decision> awaitEnd(Obstacle survivor) {
    return first(
        () -> new Fence(context).awaitDelay(Reason.SURVIVOR_LOST, survivor),
        () -> context.mustBeKnown("The nodes", context.workload.nodes()),
        () -> Plan.onSilentNode(survivor).map(context.now::within));
  }

  private Optional<Decision> stop() {
    String name = context.survivor.name();
    String message = "Stopping %s, whose new directory was given up".formatted(name);
    if (context.statefulSet.window().replicas() > 0) {
      return first(
          () -> context.mustBeKnown("The volumes", context.workload.volumes()),
          () -> context.mustBeKnown("The nodes", context.workload.nodes()),
          this::mustNotBeOnSilentNode,
          context::mustStartAgain,
          new Fence(context)::mustNotBeRefused,
          () -> context.stopAll(message));
    }
    return context.hold(Reason.STOPPING, message);
  }

  private Optional<Decision> mustNotBeOnSilentNode() {
    return context.now.processes().holdingUp(FenceRule.REBUILD).stream()
        .filter(one -> one.is(Role.MEMBER) && one.process().name().equals(context.survivor.name()))
        .findFirst()
        .flatMap(Plan::onSilentNode)
        .map(context.now::within);
  }

  /**
   * The survivor has served as a cluster of one, so the former directory is out of date for good,
   * even if a disk with it comes back. The rebuild is over, and the loss of the only member is a
   * new incident.
   */
  private Optional<Decision> lostAfterServing(String lost) {
    return first(
        new Adoption(context)::pointMembers,
        new PodsWithFlag(context)::mustBeGone,
        () -> Optional.of(observeLossOfOnlyMember(lost)));
  }

  private Decision observeLossOfOnlyMember(String lost) {
    Recipient survivor = context.survivor;
    Optional<KnownMember> before = context.known.member(survivor.id());
    KnownMember voter =
        new KnownMember(
            survivor.id(),
            survivor.name(),
            false,
            before.flatMap(KnownMember::volumeUid),
            before.flatMap(KnownMember::node),
            Math.max(context.data.revision(), before.map(KnownMember::revision).orElse(0L)),
            before.flatMap(KnownMember::seenAt),
            before.flatMap(KnownMember::strandedSince));
    LastKnown alone =
        new LastKnown(true, context.known.clusterId(), List.of(voter), context.newDirectory());

    Instant at = context.now.seen().at();
    return context
        .now
        .rebuiltTo(alone)
        .noting(it -> it.entering(Phase.SCALING_OUT, at).saying(Reason.SURVIVOR_LOST, lost))
        .detect(Situation.AT_ONCE);
  }
}
