package dev.requorum.programs.compare;

import dev.requorum.core.quorum.DataComparison;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * What the comparison of a snapshot with the voters found.
 *
 * @param hash of the snapshot, with its revision
 * @param notCompared why no majority confirmed its data; empty text if one did
 */
public record Proof(DataHash hash, DataComparison voters, String notCompared) {

  /**
   * Compares a snapshot with the voters, at its own revision. It hashes the snapshot while the
   * voters hash their data.
   *
   * @param sources the members that it may have been saved from
   * @throws BackupFailure if a majority has other data, and its source may be corrupt
   * @throws IOException if the snapshot is damaged
   */
  public static Proof of(Path snapshot, Set<String> sources, Voters voters) throws IOException {
    try (BoltFile file = BoltFile.open(snapshot)) {
      SnapshotData data = new SnapshotData(file);
      var comparison = CompletableFuture.supplyAsync(() -> voters.compareAt(data.revision()));
      DataHash whole;
      DataComparison found;
      try {
        whole = data.hash();
      } finally {
        found = comparison.join(); // otherwise the next try could make two voters hash at once
      }
      Optional<DataHash> right = found.majority();
      Optional<DataHash> own = right.isEmpty() ? right : compactedLike(right.get(), whole, data);
      if (own.isEmpty()) {
        return new Proof(whole, found, whyNotCompared(found, data.revision()));
      }
      if (own.equals(right)) {
        return new Proof(own.get(), found, "");
      }
      if (found.agreeing().containsAll(sources)) {
        // A version of etcd that hashes in another way must not leave its cluster without backups.
        return new Proof(own.get(), found, "its hash is not that of the member it was saved from");
      }
      throw new BackupFailure(
          "the snapshot differs from the data of %s at revision %d: see \"A member is corrupt\" in docs/quorum-lost.md"
              .formatted(names(found.agreeing()), data.revision()));
    }
  }

  /** Reads the snapshot again only if the voters have compacted since it was saved. */
  private static Optional<DataHash> compactedLike(DataHash right, DataHash whole, SnapshotData data)
      throws IOException {
    return right.compacted() == whole.compacted()
        ? Optional.of(whole)
        : data.hash(right.compacted());
  }

  private static String whyNotCompared(DataComparison found, long revision) {
    if (found.result() == DataComparison.Result.NO_MAJORITY) {
      return "%s have different data, and no majority agrees".formatted(names(found.compared()));
    }
    return found.majority().isPresent()
        ? "the members gave a hash of revisions that the snapshot has compacted"
        : "%s did not answer for revision %d, or had compacted it"
            .formatted(names(found.notCompared()), revision);
  }

  private static String names(List<String> members) {
    return String.join(", ", members);
  }

  /** Whether hashes of the same revisions differ, and no majority has confirmed the snapshot. */
  public boolean mayBeWrong() {
    Set<DataHash> all = new HashSet<>(voters.hashes().values());
    if (all.stream().anyMatch(hash::coversSameRevisions)) {
      all.add(hash);
    }
    return !notCompared.isEmpty() && all.size() > 1;
  }

  /** Whether a new snapshot could not tell more, given the number of voters that run. */
  public boolean leavesNothingOpen(int running) {
    return voters.compared().size() == running
        && (notCompared.isEmpty() || voters.majority().isEmpty());
  }
}
