package dev.requorum.programs.compare;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.core.quorum.DataComparison;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks the voters of a cluster from the pod of its backup. It asks one after the other, because a
 * member applies no writes while it computes a hash.
 *
 * @param names of all voters
 * @param running those that are asked
 */
public record Voters(
    MemberContent content, Collection<String> names, List<MemberEndpoint> running) {

  private static final int ROUNDS = 4;
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** So many pauses are given to a member that is behind. */
  private static final int PAUSES_TO_CATCH_UP = 25;

  public static List<MemberEndpoint> endpoints(ClusterRef cluster, Map<String, URI> clientUrls) {
    return clientUrls.entrySet().stream()
        .map(
            one ->
                new MemberEndpoint(
                    one.getKey(), one.getValue(), Optional.empty(), Optional.of(cluster)))
        .toList();
  }

  /**
   * Compares their data at this revision. Members compact one after the other, so unless all agree,
   * it asks again until the answers stay the same.
   */
  DataComparison compareAt(long revision) {
    DataComparison last = ask(revision);
    for (int round = 1;
        round < ROUNDS && last.result() != DataComparison.Result.ALL_AGREE;
        round++) {
      Uninterruptibles.sleepUninterruptibly(PAUSE);
      DataComparison before = last;
      last = ask(revision);
      if (last.equals(before)) {
        break;
      }
    }
    return last;
  }

  private DataComparison ask(long revision) {
    Map<String, DataHash> hashes = new HashMap<>();
    running.forEach(one -> hash(one, revision).ifPresent(hash -> hashes.put(one.name(), hash)));
    return DataComparison.ofSameRevisions(names, hashes);
  }

  /** Empty if the member does not answer, stays behind, or has compacted the revision. */
  private Optional<DataHash> hash(MemberEndpoint member, long revision) {
    try {
      for (int i = 0; i < PAUSES_TO_CATCH_UP && content.revision(member) < revision; i++) {
        Uninterruptibles.sleepUninterruptibly(PAUSE);
      }
      return Optional.of(content.hash(member, revision));
    } catch (PortFailure e) {
      return Optional.empty();
    }
  }

  /**
   * Whether one of them follows a leader, so that there is a quorum.
   *
   * @throws PortFailure if none does, and one did not answer
   */
  public boolean haveLeader() {
    Optional<PortFailure> failure = Optional.empty();
    for (MemberEndpoint member : running) {
      try {
        if (content.hasLeader(member)) {
          return true;
        }
      } catch (PortFailure e) {
        failure = Optional.of(e);
      }
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
    return false;
  }
}
