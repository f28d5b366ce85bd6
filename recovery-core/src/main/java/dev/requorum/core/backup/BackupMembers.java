package dev.requorum.core.backup;

import dev.requorum.core.Observation;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.Phase;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members that a backup is made from and compared with. No alarm excludes one: the pod finds
 * out whose data is right.
 *
 * @param voters the names of all voters
 * @param sources the client URLs of those that answer, the preferred one first
 * @param databaseBytes the size of the largest database among those
 */
record BackupMembers(List<String> voters, Map<String, URI> sources, long databaseBytes) {

  /** The oldest minor version, whose snapshot all can restore, and then the freshest follower. */
  private static final Comparator<MemberStatus> PREFERRED =
      Comparator.comparingInt(BackupMembers::minorVersion)
          .thenComparing(MemberStatus::leadsItself)
          .thenComparing(MemberStatus.FRESHNESS.reversed());

  /** Empty if the cluster has no quorum, or its rebuild is not over. */
  static Optional<BackupMembers> of(Turn turn) {
    List<String> running =
        turn.assessment().up().stream()
            .sorted(Comparator.comparing(voter -> voter.status().orElseThrow(), PREFERRED))
            .map(Voter::name)
            .toList();
    if (turn.assessment().verdict() != Verdict.QUORATE
        || turn.record().ongoing().filter(one -> one.phase() != Phase.SCALING_OUT).isPresent()
        || running.isEmpty()) {
      return Optional.empty();
    }
    List<String> voters = turn.assessment().voters().stream().map(Voter::name).toList();
    Map<String, URI> sources = new LinkedHashMap<>();
    running.forEach(name -> sources.put(name, clientUrl(turn.observation(), name)));
    var sizes =
        turn.assessment().up().stream().mapToLong(one -> one.status().orElseThrow().dbSize());
    return Optional.of(new BackupMembers(voters, sources, sizes.max().orElseThrow()));
  }

  /** Whether a voter outside of the cluster's pods answers. Only a move asks those. */
  static boolean areMoving(Turn turn) {
    return turn.assessment().up().stream()
        .anyMatch(one -> isOutside(turn.observation(), one.name()));
  }

  private static URI clientUrl(Observation seen, String member) {
    return isOutside(seen, member)
        ? seen.etcd().answer(member).orElseThrow().endpoint().clientUrl()
        : seen.goal().clientUrl(member);
  }

  private static boolean isOutside(Observation seen, String member) {
    return seen.goal().cluster().ordinalOf(member).isEmpty();
  }

  private static int minorVersion(MemberStatus status) {
    return EtcdRelease.parse(status.version()).map(EtcdRelease::minor).orElse(Integer.MAX_VALUE);
  }
}
