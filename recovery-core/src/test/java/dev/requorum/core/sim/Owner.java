package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The human who does what the operator's messages, reasons.md and quorum-lost.md advise. */
record Owner(World world) {

  /** Does at once what needs no search for a cause. */
  void doWhatIsAsked() {
    // As late as possible, since no check protects the writes of an acknowledged loss.
    if (world.record().ongoing().isEmpty()
        || world.lastDecision.blocked()
        || world.lastDecision.reason() == Reason.VOLUME_KEPT) {
      world.acknowledgeLoss();
    }
    if (world
        .record()
        .ongoing()
        .filter(one -> one.reason() == Reason.RESTORE_FAILED)
        .filter(this::canBeCorrected)
        .isPresent()) {
      world.kube.restore.ifPresent(Pod::delete);
    }
    if (world.operator(0).last.reason() == Reason.RESTORE_UNSCHEDULABLE
        && world.operator(0).last.blocked()) {
      world.kube.restore.ifPresent(pod -> world.kube.claims.remove(pod.order.survivor()));
    }
    if (world.operator(0).last.reason() == Reason.RESTORING && world.operator(0).last.blocked()) {
      world.kube.restore.filter(this::hasAnotherClaimNow).ifPresent(Pod::delete);
    }
    // Volumes whose disk was replaced are deleted.
    world.kube.everyClaim.values().forEach(claim -> claim.volume.kept &= !claim.volume.destroyed);
    List.copyOf(world.kube.claims.keySet()).stream()
        .map(world::member)
        .filter(member -> member.volume().orElseThrow().destroyed)
        .forEach(Replica::loseVolume);
    if (world.operator(0).last.reason() == Reason.FRESHER_VOLUME) {
      world.record().lastKnown().members().forEach(this::clearWayForBackup);
    }
    Decision last = world.operator(0).last;
    if (last.reason() == Reason.MEMBER_DAMAGED && last.message().contains("other members")) {
      String named = last.message().replaceFirst("The disk of (\\S+) .*", "$1");
      putAside(world.member(named));
    }
    if (last.message().endsWith("take the choice back")) {
      world.chosen =
          world.chosen.filter(
              ordinal ->
                  world
                      .member(ordinal)
                      .data()
                      .filter(data -> world.isUsable(data) && !data.crashes)
                      .isPresent());
    }

    if (last.reason() == Reason.MEMBER_CORRUPT
        && (!world.readsDisks || last.message().contains("other members"))) {
      String named = last.message().split(" differs", 2)[0];
      List.copyOf(world.kube.claims.keySet()).stream()
          .filter(named::contains)
          .map(world::member)
          .filter(member -> member.data().filter(data -> data.corrupt || data.foreign).isPresent())
          .forEach(Replica::loseVolume);
    }
    if (last.reason() == Reason.MEMBER_UNHEALTHY) {
      world
          .running()
          .filter(one -> last.message().startsWith("Learner %s cannot start".formatted(one.name)))
          .filter(one -> one.data.joinedFormerLife)
          .toList()
          .forEach(one -> world.member(one.name).loseVolume());
    }
    world.certificates.toRestartByHand().forEach(name -> world.member(name).kill());
    consent();
  }

  void consent() {
    if (world.operator(0).last.message().contains("mode is Never")) {
      world.mode = RecoveryWish.Mode.AUTOMATIC;
    }
    world.approvePlan();
    world.approveAsked();
  }

  private boolean hasAnotherClaimNow(RestorePod pod) {
    return world.kube.claim(pod.order.survivor()).filter(claim -> claim != pod.claim).isPresent();
  }

  private boolean canBeCorrected(Incident failed) {
    RecoveryPlan plan = failed.plan().orElseThrow();
    return plan.backup().isPresent()
        || world
            .member(plan.survivor().name())
            .data()
            .filter(data -> !data.databaseDamaged)
            .isPresent();
  }

  /**
   * Brings back the volume of a voter, and gives up that of a learner or one without usable data.
   */
  private void clearWayForBackup(KnownMember known) {
    Replica member = world.member(known.name());
    Optional<Volume> volume = known.volumeUid().map(uid -> world.kube.everyClaim.get(uid).volume);
    if (known.learner()) {
      volume.ifPresent(one -> one.kept = false);
      member.loseVolume();
    } else if (volume.filter(one -> one.kept && hasUsableData(one)).isPresent()) {
      member.bringBack();
    } else {
      volume.ifPresent(one -> one.kept = false);
    }
  }

  /**
   * Looks into a reason that lasts. Returns false if its advice leaves nothing to do for this
   * cluster.
   *
   * @param before the reasons whose advice the owner has already followed
   */
  boolean investigate(Reason reason, List<Reason> before) {
    return switch (reason) {
      case MEMBER_UNHEALTHY, COMPARING_MEMBERS ->
          putAside(data -> data.foreign) || correctCrashes() || putAsideUnstartable();
      case NO_MAJORITY -> putAside(data -> data.corrupt);
      case MEMBER_UNREACHABLE, SURVIVOR_NOT_HEALTHY -> putAside(data -> data.foreign);
      case QUORUM_UNDETERMINED, MEMBER_LIST_UNUSABLE ->
          putAside(data -> data.foreign) || putAsideNamed() || putAsideLast();
      case VERIFYING, VERIFYING_AGAIN ->
          correctCrashes() || chooseFormerData() || putAsideUnstartable();
      case RESTORE_FAILED ->
          forEach(members().filter(one -> world.isSurvivor(one.name())), Owner::putAside);
      case NO_SURVIVOR, SINGLE_MEMBER ->
          correctCrashes()
              || (before.contains(Reason.QUORUM_UNDETERMINED) && chooseSurvivor())
              || bringVolumesBack()
              || chooseFormerData()
              || chooseSurvivor()
              || putAsideUnstartable()
              || makeWayForBackup();
      case SURVIVOR_VOLUME_DOOMED ->
          world.operator(0).last.message().endsWith("delete the pod") && putAsideNamed();
      case TEMPLATE_CHANGED -> revertTemplate();
      default -> false;
    };
  }

  private boolean correctCrashes() {
    return forEach(with(data -> data.crashes), Replica::mend);
  }

  /** Their logs blame the data. */
  private boolean putAsideUnstartable() {
    Set<MemberId> removed = world.removedMembers();
    return putAside(
            data ->
                data.isDamaged() || data.wentBack || data.isRemoved() || removed.contains(data.id))
        || forEach(members().filter(one -> one.data().isEmpty() && hadData(one)), Owner::putAside);
  }

  private boolean hadData(Replica member) {
    Claim claim = member.claim().orElseThrow();
    return claim.wasUsed() || (world.isSurvivor(member.name()) && claim.marks.member().isPresent());
  }

  private boolean putAsideNamed() {
    String message = world.operator(0).last.message();
    return forEach(members().filter(one -> message.contains(one.name())), Owner::putAside);
  }

  private boolean putAsideLast() {
    return world.running().count() > 1
        && forEach(
            world
                .running()
                .min(Comparator.comparing(one -> one.data.commit))
                .map(one -> world.member(one.name))
                .stream(),
            Owner::putAside);
  }

  private boolean chooseFormerData() {
    return world.operator(0).last.message().endsWith("former data, choose the survivor")
        && choose(one -> one.volumeUid().map(world.member(one.name())::hasVolumeOf).orElse(true));
  }

  /**
   * After a rebuild has lost its survivor, volumes with former data hold up the backup. They are
   * put aside and annotated as lost, because bringing them back would only hold it up again.
   */
  private boolean makeWayForBackup() {
    return world.rebuilding().isPresent()
        && new HoldChecks(world).aBackupIsUsable()
        && forEach(members().filter(one -> !world.isSurvivor(one.name())), Owner::giveUp);
  }

  private boolean bringVolumesBack() {
    return forEach(
        world.record().lastKnown().voters().stream()
            .filter(this::hasKeptVolume)
            .map(one -> world.member(one.name())),
        Replica::bringBack);
  }

  private boolean hasKeptVolume(KnownMember voter) {
    return voter
        .volumeUid()
        .filter(uid -> !world.member(voter.name()).hasVolumeOf(uid))
        .map(uid -> world.kube.everyClaim.get(uid).volume)
        .filter(volume -> volume.kept && hasUsableData(volume))
        .isPresent();
  }

  /** Without a reading, the operator would start its damaged or empty new directory again. */
  private boolean hasUsableData(Volume volume) {
    return world
        .kube
        .claimsOf(volume)
        .filter(claim -> world.readsDisks || !hasBadDirectory(claim))
        .anyMatch(claim -> claim.data(world.directory()).filter(world::isUsable).isPresent());
  }

  private static boolean hasBadDirectory(Claim claim) {
    return claim.holds(DataDir::isDamaged)
        || (claim.volume.lostFiles && claim.data(claim.marks.directory()).isEmpty());
  }

  /** A member that runs is the last choice: the owner cannot see what is wrong with its data. */
  private boolean chooseSurvivor() {
    Predicate<KnownMember> usable =
        one -> world.dataOf(one.asMember()).filter(world::isUsable).isPresent();
    return choose(
        world.record().lastKnown().voters().stream().anyMatch(usable)
            ? usable
            : one ->
                world
                    .running(one.id())
                    .anyMatch(etcd -> etcd.data.corrupt || !etcd.data.isVoter()));
  }

  private boolean choose(Predicate<KnownMember> among) {
    Optional<Integer> before = world.chosen;
    world.chosen =
        world.record().lastKnown().voters().stream()
            .filter(among)
            .max(Comparator.comparing(KnownMember::revision))
            .map(one -> World.ordinal(one.name()));
    return !world.chosen.equals(before);
  }

  private boolean revertTemplate() {
    String message = world.operator(0).last.message();
    return forEach(
        members().filter(one -> message.contains(one.name())),
        one -> one.pod().ifPresent(pod -> world.kube.apply(pod.template)));
  }

  private boolean putAside(Predicate<DataDir> which) {
    return forEach(with(which), Owner::putAside);
  }

  private static void giveUp(Replica member) {
    member.volume().orElseThrow().kept = false;
    member.loseVolume();
  }

  private static void putAside(Replica member) {
    member.keepVolume();
    member.loseVolume();
  }

  private Stream<Replica> with(Predicate<DataDir> data) {
    return members()
        .filter(
            one ->
                one.data().filter(data).isPresent()
                    || one.process().map(etcd -> etcd.data).filter(data).isPresent());
  }

  private Stream<Replica> members() {
    return world.kube.claims.keySet().stream().map(world::member);
  }

  private static boolean forEach(Stream<Replica> members, Consumer<Replica> act) {
    List<Replica> all = members.toList();
    all.forEach(act);
    return !all.isEmpty();
  }
}
