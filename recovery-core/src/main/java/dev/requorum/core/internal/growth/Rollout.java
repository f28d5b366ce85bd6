package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.act;
import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.quorum.DisruptionBudget;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restarts the pods that were made of another template than today's, or whose restart was asked
 * for, and replaces the members whose volume is unwanted: one at a time, the leader's last, and
 * that one after it has handed its leadership over. A client that knows all members and tries twice
 * sees no failed write.
 *
 * <p>The next pod is restarted only when all members answer, their pods are Ready and none of them
 * is being deleted, and all are in sync with the leader. The template may be why an outdated pod is
 * not Ready, so for such a pod only etcd's answer counts, and it comes first. Pods that do not run
 * or do not answer are not waited for here: see {@link UnstartedPod} and {@link SilentPods}.
 */
public record Rollout(Observation seen, Assessment assessment) {

  /**
   * By how many raft entries a member may lag behind the leader. Under load there are always some,
   * as the members' answers are not of the same instant. The leader keeps 5000 entries for members
   * that lag (etcd's {@code DefaultSnapshotCatchUpEntries}) and sends its whole database to one
   * that needs older ones; a fifth of them leaves room for what is written while a pod restarts.
   */
  private static final long LARGEST_LAG = 1000;

  /**
   * The next step; empty if no pod is to be restarted.
   *
   * @param seen a look at which {@link Growth} left nothing to be done
   */
  public static Optional<NextStep> next(Observation seen, Assessment assessment) {
    Rollout rollout = new Rollout(seen, assessment);
    return rollout.outdated().map(rollout::restartIfSafe);
  }

  /** Why the cluster cannot do without one member now; empty if all are ready and in sync. */
  public static Optional<String> obstacle(Observation seen, Assessment assessment) {
    Rollout rollout = new Rollout(seen, assessment);
    return assessment.voters().stream()
        .flatMap(voter -> rollout.obstacle(voter).stream())
        .findFirst();
  }

  private NextStep restartIfSafe(PodView pod) {
    return seen.workload()
        .cordonedNode(pod.name())
        .map(node -> "its node " + node + " is cordoned, and no other node can mount its volume")
        .or(() -> obstacle(seen, assessment))
        .map(what -> hold(Reason.ROLLING_OUT, "Waiting to restart the next pod: " + what))
        .orElseGet(() -> restart(pod));
  }

  /**
   * The pod whose turn it is. Data that a restart would take away is only risked if two other
   * members have it.
   */
  private Optional<PodView> outdated() {
    return first(
        seen.workload().pods().value().orElse(List.of()).stream()
            .filter(pod -> isDue(pod) && seen.workload().doomedClaim(pod.name()).isEmpty())
            .filter(pod -> assessment.voters().size() >= 3 || !mayLoseItsData(pod)));
  }

  private boolean mayLoseItsData(PodView pod) {
    return seen.workload().dataElsewhere(pod.name()).isPresent()
        || seen.workload().storage().equals(Optional.of(Storage.EPHEMERAL));
  }

  /** A pod that is not Ready comes first, and the leader's last. */
  Optional<PodView> first(Stream<PodView> pods) {
    return pods.min(
        Comparator.comparing(PodView::ready)
            .thenComparing(this::leads)
            .thenComparing(this::ordinal, Comparator.reverseOrder()));
  }

  private int ordinal(PodView pod) {
    return seen.goal().cluster().ordinalOf(pod.name()).orElse(0);
  }

  private boolean isDue(PodView pod) {
    return seen.workload().isToRestart(pod) || unwanted(pod).isPresent();
  }

  /** The volume of this pod, if it is to be replaced and can be. */
  private Optional<VolumeView> unwanted(PodView pod) {
    return seen.workload()
        .volume(pod.name())
        .filter(volume -> volume.unwanted() && canDoWithout(volume) && voter(volume).isPresent());
  }

  /** Whether two other members have its data, and nothing of a former cluster is kept on it. */
  boolean canDoWithout(VolumeView volume) {
    return assessment.voters().size() >= 3 && volume.marks().kept().isEmpty();
  }

  private Optional<Voter> leader() {
    return assessment.leader().flatMap(assessment::voter).filter(Voter::isUp);
  }

  private boolean leads(PodView pod) {
    return leader().filter(voter -> voter.name().equals(pod.name())).isPresent();
  }

  /** Why no pod may be restarted now, as far as this member is concerned; it may be its own. */
  private Optional<String> obstacle(Voter voter) {
    Optional<PodView> pod = seen.workload().pod(voter.name());
    if (pod.filter(PodView::terminating).isPresent()) {
      return Optional.of(voter.name() + " is being deleted");
    }
    if (!voter.isUp() || pod.filter(found -> !found.ready() && !found.outdated()).isPresent()) {
      return Optional.of(voter.name() + " is not Ready");
    }
    if (leader().isEmpty()) {
      return Optional.of("no leader is known");
    }
    if (!voter.status().flatMap(MemberStatus::leader).equals(assessment.leader())) {
      return Optional.of(voter.name() + " does not follow the leader");
    }
    long lag = appliedIndex(leader().get()) - appliedIndex(voter);
    return lag > LARGEST_LAG
        ? Optional.of("%s lags %d raft entries behind the leader".formatted(voter.name(), lag))
        : Optional.empty();
  }

  private static long appliedIndex(Voter voter) {
    return voter.status().orElseThrow().raftAppliedIndex();
  }

  private NextStep restart(PodView pod) {
    String message = "Restarting %s with the new template".formatted(pod.name());
    return handOver(pod, Reason.ROLLING_OUT, "a restart")
        .or(() -> unwanted(pod).map(this::replace))
        .orElse(act(restarted(pod), Reason.ROLLING_OUT, message));
  }

  /** Moves the leadership away; empty if the member does not lead, or is the only voter. */
  Optional<NextStep> handOver(PodView pod, Reason reason, String before) {
    return successor()
        .filter(any -> leads(pod))
        .map(
            successor ->
                act(
                    new Action.MoveLeader(
                        seen.etcd().answer(pod.name()).orElseThrow().endpoint(), successor.id()),
                    reason,
                    "Moving the leadership from %s to %s before %s"
                        .formatted(pod.name(), successor.name(), before)));
  }

  private Optional<Voter> voter(VolumeView volume) {
    return assessment.voters().stream()
        .filter(one -> one.name().equals(volume.member()))
        .findFirst();
  }

  private NextStep replace(VolumeView volume) {
    Action.ReplaceVolume claim = new Action.ReplaceVolume(volume.member(), volume.uid());
    Action.Remove removal = new Action.Remove(voter(volume).orElseThrow().id(), Optional.of(claim));
    String why = "claim %s asks for another volume".formatted(volume.claim());
    return GrowthContext.replace(removal, volume.member(), why);
  }

  /**
   * The budget of a cluster of two never allows an eviction, and no budget counts a pod that is not
   * Ready.
   */
  private Action restarted(PodView pod) {
    int members = assessment.voters().size();
    return pod.ready() && DisruptionBudget.minAvailable(members, assessment, false) < members
        ? new Action.EvictPod(pod.name(), pod.uid())
        : new Action.RestartPod(pod.name(), pod.uid());
  }

  /** The follower that is most in sync, of those that need not be restarted any more. */
  private Optional<Voter> successor() {
    return assessment.voters().stream()
        .filter(voter -> !assessment.leader().equals(Optional.of(voter.id())))
        .max(Comparator.comparing(this::isUpToDate).thenComparing(Rollout::appliedIndex));
  }

  private boolean isUpToDate(Voter voter) {
    return seen.workload().pod(voter.name()).filter(pod -> !isDue(pod)).isPresent()
        && seen.workload().doomedClaim(voter.name()).isEmpty();
  }
}
