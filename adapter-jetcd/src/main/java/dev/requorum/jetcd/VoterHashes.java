package dev.requorum.jetcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gets the hashes of a cluster's voters in the background. It asks one after the other, because a
 * member applies no writes while it computes a hash.
 */
final class VoterHashes {
  private static final Duration KEPT = Duration.ofMinutes(15);
  private static final Duration PAUSE = Duration.ofMillis(300);

  /** Members compact one after the other, and their hashes cover other revisions in between. */
  private static final int ROUNDS = 4;

  private final MemberContent content;
  private final Cache<List<MemberEndpoint>, CompletableFuture<Map<MemberId, DataHash>>> asked =
      CacheBuilder.newBuilder().expireAfterWrite(KEPT).build();

  VoterHashes(EtcdChannels channels) {
    this.content = new MemberContent(channels);
  }

  /** See {@link dev.requorum.ports.etcd.MemberProbe#hashes}. */
  Optional<Map<MemberId, DataHash>> of(List<MemberEndpoint> voters) {
    var hashes =
        asked
            .asMap()
            .computeIfAbsent(
                voters, any -> rounds(voters, ROUNDS).exceptionally(failure -> Map.of()));
    return hashes.isDone() && asked.asMap().remove(voters, hashes)
        ? Optional.of(hashes.join())
        : Optional.empty();
  }

  private CompletableFuture<Map<MemberId, DataHash>> rounds(List<MemberEndpoint> voters, int left) {
    return round(voters)
        .thenCompose(
            hashes ->
                left == 1 || areComparable(hashes.values(), voters.size())
                    ? CompletableFuture.completedFuture(hashes)
                    : TimeLimit.timer(PAUSE).thenCompose(now -> rounds(voters, left - 1)));
  }

  private static boolean areComparable(Collection<DataHash> hashes, int voters) {
    return hashes.size() == voters
        && hashes.stream().allMatch(one -> hashes.stream().allMatch(one::coversSameRevisions));
  }

  /** At the newest revision that all have. */
  private CompletableFuture<Map<MemberId, DataHash>> round(List<MemberEndpoint> voters) {
    CompletableFuture<Long> common = CompletableFuture.completedFuture(Long.MAX_VALUE);
    for (MemberEndpoint voter : voters) {
      common =
          common.thenCompose(
              least ->
                  content
                      .startRevision(voter)
                      .thenApply(own -> Math.min(least, own.value().orElse(least))));
    }
    return common.thenCompose(revision -> hashesAt(voters, revision));
  }

  private CompletableFuture<Map<MemberId, DataHash>> hashesAt(
      List<MemberEndpoint> voters, long revision) {
    Map<MemberId, DataHash> hashes = new ConcurrentHashMap<>();
    CompletableFuture<?> all = CompletableFuture.completedFuture(null);
    for (MemberEndpoint voter : voters) {
      all =
          all.thenCompose(before -> content.startHash(voter, revision))
              .thenAccept(
                  hash -> hash.value().ifPresent(one -> hashes.put(one.member(), one.hash())));
    }
    return all.thenApply(done -> Map.copyOf(hashes));
  }
}
