package dev.requorum.core.sim;

import dev.requorum.core.Observation;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Survivor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the operators could know. No invariant demands more of them. */
final class Knowable {
  /** What the members could have told an operator at one instant. */
  private record Answers(Map<MemberId, Long> leaderLastHeard, Map<DataDir, Long> revisions) {}

  /** Present if the operator has stood still since it last asked the members. */
  private Optional<Answers> beforeStandstill = Optional.empty();

  private long quorumLastSeen;

  /** When a look could last tell from Kubernetes that there may be a quorum. */
  private long quorumLastShown;

  private final Map<MemberId, Long> leaderLastHeard = new HashMap<>();

  private OperatorProcess lastToLook;

  /** When each operator's last look showed a quorum, until that turn's record is stored. */
  private final Map<OperatorProcess, Long> sightings = new HashMap<>();

  /** A round of turns keeps the wish that it began with. Empty in a {@link Sandbox}. */
  private Optional<RecoveryWish> wishOfTurn = Optional.empty();

  private Set<Volume> goneAtLook = Set.of();

  /** How often the operators took turns to look since one of them saw a quorum. */
  private int handovers;

  private final Map<OperatorProcess, WorkloadView> shownAtLook = new HashMap<>();
  private final World world;

  Knowable(World world) {
    this.world = world;
  }

  void leads(Etcd leader) {
    for (Etcd one : world.etcd.running) {
      if (one.leader.equals(leader.leader) && showsItsTerm(one.data)) {
        leaderLastHeard.put(one.data.id, world.kube.second);
      }
    }
  }

  /**
   * etcd reports the term of the last entry that it applied. So once a member has forgotten a
   * leader, its status shows that one only if it has learned of a commit in that term.
   */
  private static boolean showsItsTerm(DataDir data) {
    return data.position(data.commit).term() == data.term;
  }

  /** Nobody can know of a leader behind a cut before the silence of its node is noticed. */
  private boolean showsInKubernetes(Etcd leader) {
    return (world.kube.has(leader.pod) && world.isInTouch(leader.machine))
        || !leader.machine.reports();
  }

  /** The volumes are those that were gone at the instant which the look shows. */
  void looks(OperatorProcess operator, WorkloadView shown, Set<Volume> gone) {
    shownAtLook.put(operator, shown);
    markShownPods(shown);
    goneAtLook = gone;
    handovers += lastToLook != null && lastToLook != operator ? 1 : 0;
    lastToLook = operator;
    List<Etcd> leaders = world.leaders();
    if (leaders.stream().anyMatch(this::showsInKubernetes)) {
      quorumLastShown = world.kube.second;
    }
    boolean hasAddresses = !world.kube.unreadable.contains(WorkloadPart.PODS);
    if (hasAddresses
        && leaders.stream().anyMatch(one -> GroundTruth.isHeard(world, one, operator))) {
      sightings.put(operator, world.kube.second);
    } else {
      sightings.remove(operator);
    }
  }

  private void markShownPods(WorkloadView shown) {
    for (PodView view : shown.pods().value().orElse(List.of())) {
      world
          .kube
          .pod(view.name())
          .filter(pod -> pod.uid.equals(view.uid()) && couldStart(view, shown))
          .ifPresent(pod -> pod.shown = true);
    }
  }

  private static boolean couldStart(PodView pod, WorkloadView shown) {
    Optional<String> attached =
        shown
            .volume(pod.name())
            .flatMap(VolumeView::persistentVolume)
            .flatMap(PersistentVolumeView::attachedTo);
    return pod.node().isPresent() && (attached.isEmpty() || attached.equals(pod.node()));
  }

  /** No later turn can know of a quorum that was seen in a turn whose record was not stored. */
  void recorded(OperatorProcess operator) {
    if (sightings.containsKey(operator)) {
      quorumLastSeen = Math.max(quorumLastSeen, sightings.remove(operator));
      handovers = 0;
    }
  }

  /** An operator that stood still goes on from its own look, whatever has happened since. */
  void standsStillDuring(Runnable meanwhile) {
    Set<Volume> gone = goneAtLook;
    Answers answers = knowableAnswers();
    meanwhile.run();
    goneAtLook = gone;
    beforeStandstill = Optional.of(answers);
  }

  void asksMembers() {
    beforeStandstill = Optional.empty();
  }

  private Answers knowableAnswers() {
    return beforeStandstill.orElseGet(
        () ->
            new Answers(
                Map.copyOf(leaderLastHeard),
                world
                    .running()
                    .collect(
                        Collectors.toMap(one -> one.data, one -> one.data.revision, Math::max))));
  }

  /** Whether it is gone, or was at the instant which the last look shows. */
  boolean seemsGone(Volume volume) {
    return goneAtLook.contains(volume) || world.kube.reachOf(volume) == Reach.GONE;
  }

  void decided(Observation seen) {
    wishOfTurn = Optional.of(seen.goal().recovery());
  }

  RecoveryWish.Mode mode() {
    return wishOfTurn.map(RecoveryWish::mode).orElse(world.mode);
  }

  boolean isChosen(Survivor survivor) {
    return wishOfTurn
        .map(RecoveryWish::survivor)
        .orElse(world.chosen)
        .equals(Optional.of(survivor.ordinal()));
  }

  Optional<WorkloadView> shownTo(OperatorProcess operator) {
    return Optional.ofNullable(shownAtLook.get(operator));
  }

  long revisionOf(DataDir data) {
    return knowableAnswers().revisions().getOrDefault(data, 0L);
  }

  /** The second of the last look that showed a quorum, and whose record was stored. */
  long quorumLastSeen() {
    return quorumLastSeen;
  }

  /** The last second of a quorum that Kubernetes or this member can tell of. */
  long quorumLastKnownTo(Survivor member) {
    return Math.max(
        quorumLastShown, knowableAnswers().leaderLastHeard().getOrDefault(member.id(), 0L));
  }

  int handovers() {
    return handovers;
  }
}
