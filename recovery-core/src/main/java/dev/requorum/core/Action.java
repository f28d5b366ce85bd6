package dev.requorum.core;

import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeMark;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The single change that a turn makes. Each action is idempotent, and its port checks the
 * precondition again.
 */
public sealed interface Action {

  /** Nothing: a wait or a refusal, or everything is as it should be. */
  record None() implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#resize}. */
  record Resize(StatefulSetView seen, OrdinalWindow window) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#writeInitialCluster}. */
  record WriteInitialCluster(Optional<InitialCluster> seen, InitialCluster content)
      implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#arm}. */
  record Arm(StatefulSetView seen, String survivor, String incident) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#disarm}. */
  record Disarm(StatefulSetView seen) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#callOff}. */
  record CallOff(StatefulSetView seen, String incident) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#restartPod}. */
  record RestartPod(String pod, String uid) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#evictPod}. */
  record EvictPod(String pod, String uid) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#discardVolume}. */
  record DiscardVolume(String member, String uid) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#replaceVolume}. */
  record ReplaceVolume(String member, String uid) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Workload#setAside}. */
  record SetAside(PodView seen, String uid) implements Action {}

  /** See {@link dev.requorum.ports.etcd.Membership#addLearner}. */
  record AddLearner(URI peerUrl) implements Action {}

  /** See {@link dev.requorum.ports.etcd.Membership#promote}. */
  record Promote(MemberId learner) implements Action {}

  /**
   * See {@link dev.requorum.ports.etcd.Membership#remove}.
   *
   * @param lost the lost volume, if that is why the member is removed. It is replaced first. If
   *     that is refused because a node can mount it, the member stays, so a stale observation
   *     cannot remove it
   */
  record Remove(MemberId member, Optional<ReplaceVolume> lost) implements Action {

    /** Creates a removal without a lost volume. */
    public Remove(MemberId member) {
      this(member, Optional.empty());
    }
  }

  /** See {@link dev.requorum.ports.etcd.Membership#updatePeerUrl}. */
  record UpdatePeerUrl(MemberId member, URI peerUrl) implements Action {}

  /** See {@link dev.requorum.ports.etcd.Membership#moveLeader}. */
  record MoveLeader(MemberEndpoint leader, MemberId successor) implements Action {}

  /** See {@link dev.requorum.ports.etcd.Membership#clearAlarm}. */
  record ClearAlarm(Alarm alarm) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Restoration#restore}. */
  record Restore(StatefulSetView seen, RestoreOrder order) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Restoration#discard}. */
  record DiscardRestore(String uid) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Restoration#discardEmptyVolume}. */
  record DiscardEmptyVolume(StatefulSetView seen, String member, String uid) implements Action {}

  /** See {@link dev.requorum.ports.kubernetes.Restoration#mark}. */
  record MarkVolumes(List<VolumeMark> marks) implements Action {

    public MarkVolumes {
      marks = List.copyOf(marks);
    }
  }

  static Action none() {
    return new None();
  }
}
