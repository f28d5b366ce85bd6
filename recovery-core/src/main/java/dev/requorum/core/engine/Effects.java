package dev.requorum.core.engine;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.kubernetes.Versions;
import java.util.List;
import java.util.Optional;

/** Carries out what a turn decided, through the ports. */
record Effects(Ports ports) {

  /** {@code refusedByServer} tells such trouble from a precondition that does not hold. */
  record Result(Optional<Turn.Trouble> trouble, boolean refusedByServer) {}

  Result act(Observation seen, Assessment quorum, Action action) {
    try {
      return new Result(
          perform(seen, quorum, action) instanceof Outcome.Refused refused
              ? Optional.of(new Turn.Trouble(true, refused.why()))
              : Optional.empty(),
          false);
    } catch (PortFailure failure) {
      boolean refused = failure instanceof PortRefusal;
      return new Result(Optional.of(new Turn.Trouble(refused, failure.getMessage())), refused);
    }
  }

  private Outcome perform(Observation seen, Assessment quorum, Action action) {
    ClusterRef cluster = seen.goal().cluster();
    Versions versions = seen.workload().versions();
    if (action instanceof Action.Resize resize) {
      return ports.workload().resize(cluster, resize.seen(), resize.window());
    } else if (action instanceof Action.WriteInitialCluster write) {
      return ports.workload().writeInitialCluster(cluster, write.seen(), write.content(), versions);
    } else if (action instanceof Action.Arm arm) {
      return ports.workload().arm(cluster, arm.seen(), arm.survivor(), arm.incident());
    } else if (action instanceof Action.Disarm disarm) {
      return ports.workload().disarm(cluster, disarm.seen());
    } else if (action instanceof Action.CallOff callOff) {
      return ports.workload().callOff(cluster, callOff.seen(), callOff.incident());
    } else if (action instanceof Action.RestartPod restart) {
      return ports.workload().restartPod(cluster, restart.pod(), restart.uid());
    } else if (action instanceof Action.EvictPod evict) {
      return ports.workload().evictPod(cluster, evict.pod(), evict.uid());
    } else if (action instanceof Action.DiscardVolume discard) {
      return ports.workload().discardVolume(cluster, discard.member(), discard.uid(), versions);
    } else if (action instanceof Action.ReplaceVolume replace) {
      return ports.workload().replaceVolume(cluster, replace.member(), replace.uid());
    } else if (action instanceof Action.SetAside aside) {
      return ports.workload().setAside(cluster, aside.seen(), aside.uid());
    } else if (action instanceof Action.Restore restore) {
      return ports.restoration().restore(cluster, restore.seen(), restore.order());
    } else if (action instanceof Action.DiscardRestore discard) {
      return ports.restoration().discard(cluster, discard.uid());
    } else if (action instanceof Action.DiscardEmptyVolume empty) {
      return ports
          .restoration()
          .discardEmptyVolume(cluster, empty.seen(), empty.member(), empty.uid());
    } else if (action instanceof Action.MarkVolumes mark) {
      return ports.restoration().mark(cluster, mark.marks(), versions);
    } else if (action instanceof Action.AddLearner add) {
      return ports.membership().addLearner(asked(seen, quorum), add.peerUrl());
    } else if (action instanceof Action.ClearAlarm clear) {
      return ports.membership().clearAlarm(asked(seen, quorum), clear.alarm());
    } else if (action instanceof Action.Promote promote) {
      return ports.membership().promote(leaderIfKnown(seen, quorum), promote.learner());
    } else if (action instanceof Action.Remove remove) {
      Outcome replaced =
          remove.lost().map(lost -> perform(seen, quorum, lost)).orElseGet(Outcome::done);
      return replaced.isDone()
          ? ports.membership().remove(asked(seen, quorum), remove.member())
          : replaced;
    } else if (action instanceof Action.UpdatePeerUrl update) {
      return ports
          .membership()
          .updatePeerUrl(asked(seen, quorum), update.member(), update.peerUrl());
    } else if (action instanceof Action.MoveLeader move) {
      return ports.membership().moveLeader(move.leader(), move.successor());
    }
    return Outcome.done();
  }

  /** The voters that answered at this look. Another cluster's member may answer in a pod, too. */
  static List<MemberEndpoint> asked(Observation seen, Assessment quorum) {
    return quorum.up().stream()
        .map(Voter::name)
        .sorted()
        .flatMap(name -> seen.etcd().answer(name).stream())
        .map(answer -> answer.endpoint())
        .toList();
  }

  /**
   * A follower forwards a promotion without the user of the client's certificate. So with etcd's
   * authentication on, only the leader can be asked for it.
   */
  private static List<MemberEndpoint> leaderIfKnown(Observation seen, Assessment quorum) {
    List<MemberEndpoint> leaders =
        asked(seen, quorum).stream()
            .filter(one -> seen.etcd().status(one.name()).orElseThrow().leadsItself())
            .toList();
    return leaders.isEmpty() ? asked(seen, quorum) : leaders;
  }

  /** An announcement that fails is made at a later turn. It does not hold up the others. */
  Optional<Turn.Trouble> announce(ClusterRef cluster, List<Announcement> announcements) {
    Optional<Turn.Trouble> trouble = Optional.empty();
    for (Announcement announcement : announcements) {
      try {
        ports.announcer().announce(cluster, announcement);
      } catch (PortFailure failure) {
        trouble = Optional.of(new Turn.Trouble(false, failure.getMessage()));
      }
    }
    return trouble;
  }
}
