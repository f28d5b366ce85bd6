package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** For each reason, what must be true of a cluster that never comes back. */
record Excuses(World world) {

  boolean excuse(Decision last) {
    boolean foreign = world.claimedData().anyMatch(store -> store.foreign);
    return switch (last.reason()) {
      case QUORUM_UNDETERMINED, MEMBER_LIST_UNUSABLE -> foreign || majorityLivesByTheRecord();
      case MEMBER_UNHEALTHY -> world.leaders().stream().anyMatch(this::hasUnusableMember);
      case MEMBER_UNREACHABLE -> last.blocked() && foreign;
      default -> last.blocked() && blocks(last.reason());
    };
  }

  private boolean blocks(Reason reason) {
    Optional<Survivor> survivor = world.record().incident().flatMap(Incident::survivor);
    boolean gone =
        survivor
            .flatMap(one -> world.member(one.name()).data())
            .map(data -> data.crashes)
            .orElse(true);
    Kube kube = world.kube;
    return switch (reason) {
      case NO_SURVIVOR -> !anyCouldBeChosen() && !onlyAMuteVoterIsLeft() && !onlyABackupIsLeft();
      case SURVIVOR_NOT_HEALTHY -> gone || isMute(survivor.orElseThrow());
      case VERIFYING, VERIFYING_AGAIN -> gone;
      case SINGLE_MEMBER -> (onlyOneVoted() || votersData().isEmpty()) && !onlyABackupIsLeft();
      case SURVIVOR_VOLUME_DOOMED ->
          kube.claims.values().stream().anyMatch(Kube.Claim::terminating);
      case TEMPLATE_CHANGED ->
          kube.pods.values().stream().anyMatch(pod -> !pod.template.equals(kube.template));
      default -> false;
    };
  }

  /** This includes the data of a learner that was removed, which nobody may delete. */
  private boolean hasUnusableMember(Etcd leader) {
    Set<MemberId> removed = leader.store.removed;
    return world
        .claimedData()
        .anyMatch(one -> one.foreign || one.crashes || removed.contains(one.id));
  }

  private boolean anyCouldBeChosen() {
    return world.running().filter(world::couldSurvive).anyMatch(one -> one.store.canCampaign());
  }

  /** It was restarted before it could be copied, and serves nobody before it has seen a leader. */
  private boolean isMute(Survivor survivor) {
    return world.running(survivor.id()).anyMatch(one -> !one.serves);
  }

  private List<Store> votersData() {
    return world.claimedData().filter(store -> world.isCurrent(store) && store.isVoter()).toList();
  }

  private boolean onlyABackupIsLeft() {
    return world.disks.newestBackup.isPresent() && world.commitments.volumesOfMembers().isEmpty();
  }

  private boolean onlyOneVoted() {
    return world.currentData().anyMatch(store -> store.voters() == 1)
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
    Store last = votersData().get(0);
    return last.voters() > 1
        && !last.isRemoved()
        && world.running().anyMatch(one -> one.store == last && !one.serves && world.hasClaim(one))
        && world.record().lastKnown().members().stream()
            .filter(other -> !other.id().equals(last.id))
            .noneMatch(
                other ->
                    other.volumeUid().filter(world.member(other.name())::hasVolumeOf).isPresent());
  }

  /**
   * Only a lost leader may have known of a removal or promotion. The members that are left are then
   * a majority by the record, but elect nobody: one of them is mute, or counts other voters.
   */
  private boolean majorityLivesByTheRecord() {
    List<MemberId> voters =
        world.record().lastKnown().voters().stream().map(KnownMember::id).toList();
    List<Etcd> alive = voters.stream().flatMap(world::running).toList();
    Predicate<Store> agrees =
        store -> store.voters() == voters.size() && voters.stream().allMatch(store::votes);
    return 2 * alive.size() > voters.size()
        && alive.stream().anyMatch(one -> !one.serves || !agrees.test(one.store));
  }
}
