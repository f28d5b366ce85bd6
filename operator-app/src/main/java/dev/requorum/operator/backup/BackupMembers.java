package dev.requorum.operator.backup;

import com.google.common.collect.Maps;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.EtcdRelease;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.StatefulSetView;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members that a backup is made from and compared with. A snapshot and a hash each keep a
 * member from writing for a moment, so the leader is only asked if it is alone.
 *
 * @param source the one whose data is saved: the most recent
 */
record BackupMembers(URI source, Map<String, URI> all) {

  /** Empty if no member is fit, the cluster has no quorum, or an incident is open. */
  static Optional<BackupMembers> of(Turn turn) {
    if (turn.assessment().verdict() != Verdict.QUORATE || turn.record().ongoing().isPresent()) {
      return Optional.empty();
    }
    List<Voter> sound =
        turn.assessment().up().stream()
            .filter(voter -> !voter.status().orElseThrow().isCorrupt())
            .filter(voter -> isOfTemplate(turn, voter.status().orElseThrow().version()))
            .toList();
    MemberId leader = turn.assessment().leader().orElse(null);
    List<Voter> followers = sound.stream().filter(voter -> !voter.id().equals(leader)).toList();
    List<Voter> asked = followers.isEmpty() ? sound : followers;
    ClusterGoal goal = turn.observation().goal();
    var urls = Maps.toMap(asked.stream().map(Voter::name).toList(), goal::clientUrl);
    return asked.stream()
        .max(Comparator.comparing(voter -> voter.status().orElseThrow(), MemberStatus.FRESHNESS))
        .map(newest -> new BackupMembers(goal.clientUrl(newest.name()), urls));
  }

  /** The pod runs the etcd of the template, which may be a newer one than a member's. */
  private static boolean isOfTemplate(Turn turn, String version) {
    var set = turn.observation().workload().statefulSet().value().flatMap(found -> found);
    EtcdRelease wanted =
        set.flatMap(StatefulSetView::imageTag).flatMap(EtcdRelease::parse).orElse(null);
    return wanted == null
        || EtcdRelease.parse(version).orElse(wanted).isOf(wanted.major(), wanted.minor());
  }
}
