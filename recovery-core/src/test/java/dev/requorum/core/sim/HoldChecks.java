package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Checks that the operator waits for a human only for a reason that is true. */
record HoldChecks(World world) {

  /** For each reason, what must be true of a cluster that does not come back by itself. */
  boolean isRightlyHeld(Decision last) {
    boolean foreign = world.reachableData().stream().anyMatch(data -> data.foreign);
    return switch (last.reason()) {
      case QUORUM_UNDETERMINED, MEMBER_LIST_UNUSABLE -> foreign || majorityLivesByTheRecord();
      case MEMBER_UNHEALTHY -> world.leaders().stream().anyMatch(this::hasUnusableMember);
      case COMPARING_MEMBERS -> world.leaders().stream().anyMatch(this::hasUnusableMember);
      case NO_MAJORITY -> votersData().stream().anyMatch(data -> data.corrupt);
      case MEMBER_UNREACHABLE -> foreign && last.blocked();
      default -> last.blocked() && blocks(last.reason());
    };
  }

  private boolean blocks(Reason reason) {
    Optional<Survivor> survivor = world.record().incident().flatMap(Incident::survivor);
    boolean gone =
        survivor
            .flatMap(one -> world.member(one.name()).data())
            .map(data -> data.crashes || data.wentBack || data.foreign || data.isDamaged())
            .orElse(true);
    ControlPlane kube = world.kube;
    return switch (reason) {
      case NO_SURVIVOR ->
          !onlyABackupIsLeft()
              && ((gone && isPastNoReturn() && world.leaders().isEmpty())
                  || !(anyCouldBeChosen() || onlyAMuteVoterIsLeft() || aDiskCouldBeChosen()));
      case SURVIVOR_NOT_HEALTHY -> gone || isMute(survivor.orElseThrow());
      case VERIFYING, VERIFYING_AGAIN -> gone && !couldGiveUp(survivor.orElseThrow());
      case RESTORE_FAILED ->
          gone
              && world
                  .record()
                  .incident()
                  .flatMap(Incident::plan)
                  .flatMap(RecoveryPlan::backup)
                  .isEmpty();
      case BACKUP_UNUSABLE -> !aBackupIsUsable();
      case SINGLE_MEMBER -> (onlyOneVoted() || votersData().isEmpty()) && !onlyABackupIsLeft();
      case SURVIVOR_VOLUME_DOOMED ->
          kube.claims.values().stream().anyMatch(claim -> claim.terminating);
      case TEMPLATE_CHANGED ->
          kube.pods.values().stream()
              .anyMatch(
                  pod ->
                      !pod.template.equals(
                          kube.downgrade.isEmpty()
                              ? kube.template
                              : kube.template.of(pod.template.minor())));
      default -> false;
    };
  }

  /** A reading can show that its new directory is damaged, and no other member has a former one. */
  private boolean couldGiveUp(Survivor survivor) {
    Replica member = world.member(survivor.name());
    return world.readsDisks
        && member.data().filter(DataDir::isDamaged).isPresent()
        && world.kube.claims.values().stream()
            .allMatch(
                claim ->
                    member.claim().equals(Optional.of(claim))
                        ? !claim.terminating
                        : !claim.wasUsed());
  }

  /** This includes the data of a learner that was removed, which nobody may delete. */
  private boolean hasUnusableMember(Etcd leader) {
    Set<MemberId> removed = leader.data.removed;
    return world.reachableData().stream().anyMatch(one -> one.foreign)
        || world
            .claimedData()
            .anyMatch(one -> one.crashes || one.wentBack || removed.contains(one.id))
        || (world.readsDisks ? hasDoomedClaimWithoutData() : hasLostFiles());
  }

  /** Such a disk cannot be read, and its pod is a human's to delete. */
  private boolean hasDoomedClaimWithoutData() {
    return world.kube.claims.values().stream()
        .anyMatch(
            claim ->
                claim.terminating
                    && claim.data(world.directory()).map(DataDir::isDamaged).orElse(true));
  }

  /** Only a reading is the second witness for that. */
  private boolean hasLostFiles() {
    return world.kube.claims.values().stream()
        .anyMatch(
            claim -> claim.data(world.directory()).map(DataDir::isDamaged).orElse(claim.wasUsed()));
  }

  boolean aBackupIsUsable() {
    return world.buckets.remembered().stream()
        .anyMatch(
            one -> world.buckets.defect(one.name()).isEmpty() && !world.restores.discarded(one));
  }

  private boolean anyCouldBeChosen() {
    return world.running().filter(world::couldSurvive).anyMatch(one -> one.data.canCampaign());
  }

  /** A voter on record has a database, and it is not so that a majority only fails to start. */
  private boolean aDiskCouldBeChosen() {
    List<KnownMember> voters = world.record().lastKnown().voters();
    List<DataDir> read =
        voters.stream()
            .filter(one -> world.member(one.name()).claim().filter(this::canBeRead).isPresent())
            .flatMap(one -> world.dataOf(one.asMember()).stream())
            .toList();
    long left = voters.size() - read.stream().filter(DataDir::isRemoved).count();
    List<DataDir> usable =
        read.stream()
            .filter(data -> data.isVoter() && data.base.isPresent() && !data.databaseDamaged)
            .toList();
    boolean oneRuns =
        voters.size() > 1
            && usable.stream().anyMatch(data -> world.running(data.id).findAny().isPresent());
    // A member can vote before it has applied its promotion.
    long whole =
        read.stream()
            .filter(data -> data.base.isPresent() && !data.isRemoved() && !data.isDamaged())
            .count();
    return !usable.isEmpty() && (oneRuns || 2 * whole <= left);
  }

  /** It was restarted before it could be copied, and serves nobody before it has seen a leader. */
  private boolean isMute(Survivor survivor) {
    return world.running(survivor.id()).anyMatch(one -> !one.serves);
  }

  private List<DataDir> votersData() {
    return world.claimedData().filter(data -> world.isCurrent(data) && data.isVoter()).toList();
  }

  private boolean onlyABackupIsLeft() {
    return !world.buckets.remembered().isEmpty()
        && world.volumesOfMembers().allMatch(this::isShownUnusable);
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
        && world.record().ongoing().flatMap(Incident::noReturnAt).isEmpty();
  }

  /** From then on, only a human chooses another survivor. */
  private boolean isPastNoReturn() {
    return world.rebuilding().flatMap(Incident::noReturnAt).isPresent();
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
        && last.members.stream()
            .allMatch(one -> world.record().lastKnown().member(one.id()).isPresent())
        && !last.isRemoved()
        && world.running().anyMatch(one -> one.data == last && !one.serves && world.hasClaim(one))
        && world.record().lastKnown().members().stream()
            .filter(other -> !other.id().equals(last.id))
            .noneMatch(
                other ->
                    other.volumeUid().filter(world.member(other.name())::hasVolumeOf).isPresent());
  }

  /** etcd lists a member with its name once it has started. */
  private boolean hasHadData(Member member) {
    return !member.name().isEmpty()
        || world.disks.all().anyMatch(its -> its.id.equals(member.id()));
  }

  /**
   * Only a lost leader may have known of a removal or promotion. The members that are left are then
   * a majority by the record, but elect nobody: one of them is mute, or counts other voters that
   * have had data, or they differ in how many vote.
   */
  private boolean majorityLivesByTheRecord() {
    List<MemberId> voters = world.record().lastKnown().voterIds();
    List<Etcd> alive = voters.stream().flatMap(world::running).toList();
    Predicate<DataDir> agrees =
        data ->
            voters.stream().allMatch(data::votes)
                && data.members.stream()
                    .noneMatch(
                        one -> !one.learner() && !voters.contains(one.id()) && hasHadData(one));
    return 2 * alive.size() > voters.size()
        && (alive.stream().anyMatch(one -> !one.serves || !agrees.test(one.data))
            || alive.stream().map(one -> one.data.voters()).distinct().count() > 1);
  }
}
