package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What is true at one instant, of the newest life that ever had a leader.
 *
 * @param majorityLives enough voters run, and are not told to end, to have or elect a leader
 * @param witnessesAllowIt enough voters may be alive, by what etcd and Kubernetes tell this
 *     operator
 * @param silenceNoticed the API server has noticed each member's node that is silent, and there is
 *     a reason to suspect the member there
 */
record GroundTruth(boolean majorityLives, boolean witnessesAllowIt, boolean silenceNoticed) {

  static GroundTruth of(World world, OperatorProcess operator) {
    Set<MemberId> alive = new HashSet<>();
    Set<MemberId> heard = new HashSet<>();
    boolean silenceNoticed = true;
    for (Etcd one : world.etcd.running) {
      boolean inTouch = world.net.talk(one.machine.place, Network.API);
      boolean reports = one.machine.reports();
      silenceNoticed &= reports ? inTouch : world.kube.has(one.pod) || isSuspected(world, one);
      // A kubelet that hears of a deletion ends the process, and the fence waits for that.
      boolean ending = inTouch && reports && (one.pod.terminating || !world.kube.has(one.pod));
      if (world.isCurrent(one.data) && !ending) {
        alive.add(one.data.id);
      }
      if (world.isCurrent(one.data) && isHeard(world, one, operator)) {
        heard.add(one.data.id);
      }
    }
    List<DataDir> all = world.currentData().filter(data -> data.base.isPresent()).toList();
    Election election = new Election(all, world.reachableData(), world.removedMembers());
    return new GroundTruth(
        election.canBeWon(voter -> alive.contains(voter.id())),
        election.canBeWon(voter -> heard.contains(voter.id()) || mayRun(world, voter)),
        silenceNoticed);
  }

  /**
   * Only its volume tells of a pod that came and was deleted by force between two looks. A rebuilt
   * member that was reported lost is suspected on every silent node.
   */
  private static boolean isSuspected(World world, Etcd one) {
    Volume volume = one.pod.claim.volume;
    boolean shownByVolume =
        world.kube.showsFormerVolumes && volume.isAttachable() && volume.isOn(one.machine);
    return one.pod.shown || shownByVolume || world.records.toldLossOf(one.data.epoch);
  }

  /**
   * The same for an operator that is shown what Kubernetes said at a former instant. Pods that have
   * started since are like those that start between its look and its act.
   */
  GroundTruth shownAs(GroundTruth former) {
    return new GroundTruth(
        majorityLives && (former.majorityLives || former.witnessesAllowIt),
        witnessesAllowIt && former.witnessesAllowIt,
        silenceNoticed && former.silenceNoticed);
  }

  /**
   * No voter elects a candidate whose log is behind its own. The vote of a member whose removal was
   * committed does not count: a leader that needs it loses its majority at once.
   */
  private record Election(List<DataDir> all, Set<DataDir> reachable, Set<MemberId> removed) {

    boolean canBeWon(Predicate<Member> present) {
      Predicate<Member> counts =
          one -> !one.learner() && !removed.contains(one.id()) && present.test(one);
      return all.stream()
          .filter(one -> reachable.contains(one) && one.listed(one.id).filter(counts).isPresent())
          .anyMatch(candidate -> 2 * votes(candidate, counts) > candidate.voters());
    }

    private long votes(DataDir candidate, Predicate<Member> counts) {
      return candidate.members.stream()
          .filter(counts)
          .map(voter -> all.stream().filter(data -> data.id.equals(voter.id())).toList())
          .filter(logs -> logs.isEmpty() || logs.stream().anyMatch(candidate::isUpToDateFor))
          .count();
    }
  }

  /**
   * Whether it answers this operator. Nobody has the address of a pod that was deleted by force,
   * and operators do not ask a process that its kubelet is about to end.
   */
  static boolean isHeard(World world, Etcd one, OperatorProcess operator) {
    boolean ending = one.pod.terminating && one.machine.reports();
    boolean reached = world.kube.has(one.pod) && world.net.talk(operator.place, one.machine.place);
    return reached && !ending && one.answersClients() && !one.hangs && !world.etcd.locksOut(one);
  }

  /** By what the API server stores: its pod or its data is on a silent node, or its pod runs. */
  private static boolean mayRun(World world, Member voter) {
    Replica slot = world.member(voter.podName());
    Predicate<DataDir> its = data -> data.id.equals(voter.id());
    Predicate<Machine> silent = one -> !one.reports() && !one.outOfService;
    Optional<Machine> ofPod = slot.pod().flatMap(pod -> pod.node).flatMap(world.kube::machine);
    Optional<Machine> ofDisk = slot.volume().flatMap(one -> one.node).flatMap(world.kube::machine);
    boolean isOff = ofPod.filter(one -> one.outOfService).isPresent();
    Optional<Pod> runs =
        slot.pod().filter(pod -> pod.ready || (pod.running && !pod.terminating && !isOff));
    Optional<DataDir> runsOn = runs.flatMap(pod -> pod.claim.data(world.directory()));
    return ofPod.filter(silent).isPresent()
        || (ofDisk.filter(silent).isPresent() && slot.claim().get().holds(its))
        || (ofPod.isPresent()
            && runsOn.filter(its).filter(data -> !isShownDamaged(data)).isPresent());
  }

  /** Its container runs for a moment at each start, and a reading shows why it never serves. */
  private static boolean isShownDamaged(DataDir data) {
    return data.isDamaged() && data.readAsDamaged;
  }
}
