package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Survivor;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The end of each story: nothing more goes wrong, and a human does what the operator asks for. Then
 * all members must come back, or the recovery must be blocked for a reason that is true.
 */
record LivenessChecks(World world) {

  private static final int TURNS = 500;

  /** One of so many looks shows why it is blocked: a container that crashes runs in between. */
  private static final int LOOKS = 6;

  void play() {
    endAllFaults();
    world.report.tell("nothing more goes wrong");
    // A step that makes no progress counts as blocked only after its limit, however short the
    // turns.
    Instant pastStepLimit = world.now().plus(Setup.POLICY.stepLimit());
    for (int turn = 0;
        (turn < TURNS || (turn < 4 * TURNS && !world.now().isAfter(pastStepLimit)))
            && !(isOver() && unfinishedUpkeep().isEmpty());
        turn++) {
      doWhatIsAsked();
      world.operator(turn / 100).step();
      if (world.report.failed()) {
        return;
      }
    }
    if (isOver()) {
      world.report.count("ended whole");
      unfinishedUpkeep().ifPresent(what -> world.report.wrong("never ended well: %s", what));
    } else {
      mustBeRightlyHeld(world.operator(0));
    }
    if (isOver() && world.record().history().size() < RecoveryRecord.HISTORY_LIMIT) {
      world.durability.rebuilt().forEach(this::mustBeAccountedFor);
    }
  }

  /**
   * A healthy cluster gets its backup, its log and its new CA. No pod is restarted during an alarm,
   * while voters differ, or while its claim would go with it.
   */
  private Optional<String> unfinishedUpkeep() {
    if (world.backsUp && !world.backupChecks.backedUp) {
      return Optional.of("the cluster has no recent backup");
    }
    if (world.keepsLog && !logIsCurrent()) {
      return Optional.of("the log does not get on");
    }
    boolean restarts =
        world.etcd.alarms.isEmpty()
            && world.record().differing().isEmpty()
            && world.kube.claims.values().stream().noneMatch(claim -> claim.terminating);
    if (restarts
        && world.leaders().get(0).data.peerUrls().stream()
            .anyMatch(url -> !url.getHost().startsWith(World.CLUSTER.name()))) {
      return Optional.of("a member is listed under a wrong URL");
    }
    if (restarts && world.kube.pods.values().stream().anyMatch(pod -> !pod.ready)) {
      return Optional.of("the corrected template does not reach a pod");
    }
    return restarts && !world.certificates.isSettled()
        ? Optional.of("the CA is still being replaced")
        : Optional.empty();
  }

  /** The record may be a minute behind, and a story has at most one write a second. */
  private boolean logIsCurrent() {
    long revision = world.leaders().get(0).data.revision;
    return world.shippers.follows()
        && world
            .logs
            .chain()
            .filter(
                log ->
                    !log.ended() && log.isOf(world.directory()) && log.revision() >= revision - 60)
            .isPresent();
  }

  private void endAllFaults() {
    world.net.healAll();
    world.etcd.expired = false;
    world.etcd.locksOutWith = Optional.empty();
    world.kube.unreadable.clear();
    world.kube.refusesPods = false;
    world.disks.restoresKilled = 0;
    world.buckets.vanished.clear();
    world.logs.silent = false;
    world.keepsLooks = false;
    world.chosen = Optional.empty();
    for (Machine machine : world.kube.machines) {
      machine.powerOn();
      machine.pace = Integer.MAX_VALUE;
      machine.stuck = false;
    }
    world.running().forEach(one -> one.hangs = false);
    if (world.setup.mended()) {
      world.disks.all().forEach(data -> data.crashes = false);
    }
    for (OperatorProcess operator : world.operators) {
      operator.interruption = Optional.empty();
      operator.lookStale(0, 0);
    }
    if (world.kube.template.number() != 1) {
      world.kube.editTemplate(1);
    }
  }

  private void doWhatIsAsked() {
    world.acknowledgeLoss();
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
    // Volumes whose disk was replaced are deleted.
    world.kube.everyClaim.values().forEach(claim -> claim.volume.kept &= !claim.volume.destroyed);
    List.copyOf(world.kube.claims.keySet()).stream()
        .flatMap(name -> world.member(name).unlessStartingAlone().stream())
        .filter(member -> member.volume().orElseThrow().destroyed)
        .forEach(Replica::loseVolume);
    if (world.operator(0).last.reason() == Reason.FRESHER_VOLUME) {
      world.record().lastKnown().members().forEach(this::clearWayForBackup);
    }
    Decision last = world.operator(0).last;
    if (last.reason() == Reason.MEMBER_DAMAGED && last.message().contains("other members")) {
      String named = last.message().replaceFirst("The disk of (\\S+) .*", "$1");
      world.member(named).keepVolume();
      world.member(named).loseVolume();
    }
    world.approveAsked();
    if (last.reason() == Reason.MEMBER_CORRUPT
        && (!world.readsDisks || last.message().contains("other members"))) {
      String named = last.message().split(" differs", 2)[0];
      List.copyOf(world.kube.claims.keySet()).stream()
          .filter(named::contains)
          .map(world::member)
          .filter(member -> member.data().filter(data -> data.corrupt).isPresent())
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
    world.approvePlan();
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

  /** Brings back the volume of a voter, and deletes that of a learner. */
  private void clearWayForBackup(KnownMember known) {
    Optional<Replica> member = world.member(known.name()).unlessStartingAlone();
    Optional<Volume> volume = known.volumeUid().map(uid -> world.kube.everyClaim.get(uid).volume);
    if (known.learner()) {
      volume.ifPresent(one -> one.kept = false);
      member.ifPresent(Replica::loseVolume);
    } else if (volume.filter(one -> one.kept).isPresent()) {
      member.ifPresent(Replica::bringBack);
    }
  }

  private boolean isOver() {
    return world.isWhole()
        && world.record().ongoing().isEmpty()
        && world.kube.initialCluster.filter(InitialCluster::isSealed).isPresent()
        && !world.kube.statefulSet().armed()
        && world.kube.pods.values().stream().noneMatch(pod -> pod.template.forceFlag());
  }

  private void mustBeRightlyHeld(OperatorProcess operator) {
    for (int look = 0; look < LOOKS; look++) {
      if (isRightlyHeld(operator.last)) {
        world.report.count("ended held, and rightly: " + operator.last.reason().word());
        return;
      }
      operator.step();
    }
    Decision last = operator.last;
    world.report.wrong("never ended well: %s: %s", last.reason().word(), last.message());
    world.running().forEach(one -> world.report.tell("%s", one));
  }

  private void mustBeAccountedFor(Epoch epoch) {
    Stream<Incident> its = world.record().incidents().filter(one -> epoch.isOf(one.id()));
    boolean untold = its.noneMatch(one -> one.dataLoss().isPresent() || one.abandoned());
    world.forbid(untold, "nobody was told what was lost in %s", epoch);
  }

  /** For each reason, what must be true of a cluster that never comes back. */
  private boolean isRightlyHeld(Decision last) {
    boolean foreign = world.claimedData().anyMatch(data -> data.foreign);
    return switch (last.reason()) {
      case QUORUM_UNDETERMINED, MEMBER_LIST_UNUSABLE -> foreign || majorityLivesByTheRecord();
      case MEMBER_UNHEALTHY -> world.leaders().stream().anyMatch(this::hasUnusableMember);
      case COMPARING_MEMBERS -> world.leaders().stream().anyMatch(this::hasUnusableMember);
      case NO_MAJORITY -> votersData().stream().anyMatch(data -> data.corrupt);
      case MEMBER_UNREACHABLE -> foreign && (last.blocked() || aVoterKeepsCrashing());
      case WAITING_GRACE_PERIOD, FRESHER_VOLUME -> foreign && aVoterKeepsCrashing();
      default -> last.blocked() && blocks(last.reason());
    };
  }

  private boolean blocks(Reason reason) {
    Optional<Survivor> survivor = world.record().incident().flatMap(Incident::survivor);
    boolean gone =
        survivor
            .flatMap(one -> world.member(one.name()).data())
            .map(data -> data.crashes || data.wentBack || data.isDamaged())
            .orElse(true);
    ControlPlane kube = world.kube;
    return switch (reason) {
      case NO_SURVIVOR ->
          !anyCouldBeChosen()
              && !onlyAMuteVoterIsLeft()
              && !onlyABackupIsLeft()
              && !aDiskCouldBeChosen();
      case SURVIVOR_NOT_HEALTHY -> gone || isMute(survivor.orElseThrow());
      case VERIFYING, VERIFYING_AGAIN -> gone;
      case RESTORE_FAILED ->
          gone
              && world
                  .record()
                  .incident()
                  .flatMap(Incident::plan)
                  .flatMap(RecoveryPlan::backup)
                  .isEmpty();
      case BACKUP_UNUSABLE ->
          world.buckets.remembered().stream()
              .allMatch(
                  one ->
                      world.buckets.defect(one.name()).isPresent()
                          || world.restores.discarded(one));
      case SINGLE_MEMBER -> (onlyOneVoted() || votersData().isEmpty()) && !onlyABackupIsLeft();
      case SURVIVOR_VOLUME_DOOMED ->
          kube.claims.values().stream().anyMatch(claim -> claim.terminating);
      case TEMPLATE_CHANGED ->
          kube.pods.values().stream().anyMatch(pod -> !pod.template.equals(kube.template));
      default -> false;
    };
  }

  /** This includes the data of a learner that was removed, which nobody may delete. */
  private boolean hasUnusableMember(Etcd leader) {
    Set<MemberId> removed = leader.data.removed;
    return world
            .claimedData()
            .anyMatch(
                one ->
                    one.foreign
                        || one.crashes
                        || one.wentBack
                        || removed.contains(one.id)
                        || isDamagedLearnerNeverSeen(one, leader))
        || hasDoomedClaimWithoutData();
  }

  private boolean isDamagedLearnerNeverSeen(DataDir data, Etcd leader) {
    return data.isDamaged()
        && !leader.data.votes(data.id)
        && world.record().lastKnown().member(data.id).flatMap(KnownMember::seenAt).isEmpty();
  }

  /** Such a disk cannot be read, and its pod is a human's to delete. */
  private boolean hasDoomedClaimWithoutData() {
    return world.readsDisks
        && world.kube.claims.values().stream()
            .anyMatch(
                claim ->
                    claim.terminating
                        && claim.data(world.directory()).map(DataDir::isDamaged).orElse(true));
  }

  private boolean anyCouldBeChosen() {
    return world.running().filter(world::couldSurvive).anyMatch(one -> one.data.canCampaign());
  }

  /** A voter on record has a database, and it is not so that a majority only fails to start. */
  private boolean aDiskCouldBeChosen() {
    List<KnownMember> voters = world.record().lastKnown().voters();
    List<DataDir> usable =
        voters.stream()
            .filter(one -> world.member(one.name()).claim().filter(this::canBeRead).isPresent())
            .flatMap(one -> world.dataOf(one.asMember()).stream())
            .filter(data -> data.isVoter() && data.base.isPresent() && !data.databaseDamaged)
            .toList();
    boolean oneRuns =
        voters.size() > 1
            && usable.stream().anyMatch(data -> world.running(data.id).findAny().isPresent());
    return !usable.isEmpty()
        && (oneRuns
            || 2 * usable.stream().filter(data -> !data.isDamaged()).count() <= voters.size());
  }

  /** It was restarted before it could be copied, and serves nobody before it has seen a leader. */
  private boolean isMute(Survivor survivor) {
    return world.running(survivor.id()).anyMatch(one -> !one.serves);
  }

  private List<DataDir> votersData() {
    return world.claimedData().filter(data -> world.isCurrent(data) && data.isVoter()).toList();
  }

  /** Beside a Ready pod of another cluster, each of its starts begins the grace period again. */
  private boolean aVoterKeepsCrashing() {
    return world.readsDisks
        && world.record().lastKnown().voters().stream()
            .map(voter -> world.member(voter.name()).data())
            .anyMatch(data -> data.map(own -> own.crashes || own.isDamaged()).orElse(true));
  }

  private boolean onlyABackupIsLeft() {
    return !world.buckets.remembered().isEmpty()
        && world.decisionChecks.volumesOfMembers().allMatch(this::isShownUnusable);
  }

  private boolean isShownUnusable(Claim claim) {
    return canBeRead(claim)
        && world.record().lastKnown().voters().stream()
            .anyMatch(voter -> world.member(voter.name()).claim().equals(Optional.of(claim)))
        && claim
            .data(world.directory())
            .map(data -> data.databaseDamaged && !data.foreign)
            .orElse(true);
  }

  /** No new pod gets a claim that is being deleted. After a rebuild, only the survivor counts. */
  private boolean canBeRead(Claim claim) {
    return world.readsDisks
        && !claim.terminating
        && world
            .record()
            .ongoing()
            .flatMap(Incident::commitment)
            .flatMap(Commitment::noReturnAt)
            .isEmpty();
  }

  private boolean onlyOneVoted() {
    return world.currentData().anyMatch(data -> data.voters() == 1)
        || world.record().lastKnown().voters().size() == 1;
  }

  /**
   * The last voter runs with its data and waits for a leader. No other voter has data, or a claim
   * that may have some. Then it must become the survivor, although nobody could ask it.
   */
  private boolean onlyAMuteVoterIsLeft() {
    if (votersData().size() != 1) {
      return false;
    }
    DataDir last = votersData().get(0);
    // Learners never survive, and a mute member cannot say that it was promoted.
    boolean votesByTheRecord =
        world.record().lastKnown().member(last.id).filter(KnownMember::learner).isEmpty();
    return last.voters() > 1
        && votesByTheRecord
        && !last.isRemoved()
        && world.running().anyMatch(one -> one.data == last && !one.serves && world.hasClaim(one))
        && world.record().lastKnown().members().stream()
            .filter(other -> !other.id().equals(last.id))
            .noneMatch(
                other ->
                    other.volumeUid().filter(world.member(other.name())::hasVolumeOf).isPresent());
  }

  /**
   * Only a lost leader may have known of a removal or promotion. The members that are left are then
   * a majority by the record, but elect nobody: one of them is mute, or counts other voters that
   * have had data.
   */
  private boolean majorityLivesByTheRecord() {
    List<MemberId> voters =
        world.record().lastKnown().voters().stream().map(KnownMember::id).toList();
    List<Etcd> alive = voters.stream().flatMap(world::running).toList();
    Predicate<DataDir> agrees =
        data ->
            voters.stream().allMatch(data::votes)
                && data.members.stream()
                    .noneMatch(
                        one ->
                            !one.learner()
                                && !voters.contains(one.id())
                                && world.disks.all().anyMatch(its -> its.id.equals(one.id())));
    return 2 * alive.size() > voters.size()
        && alive.stream().anyMatch(one -> !one.serves || !agrees.test(one.data));
  }
}
