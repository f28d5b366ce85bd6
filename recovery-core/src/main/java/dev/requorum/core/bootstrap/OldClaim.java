package dev.requorum.core.bootstrap;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.task.DirectoryNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a pod has found on a claim that was there before its cluster.
 *
 * @param member the pod that the claim is named after
 */
public record OldClaim(String member, String claim, String uid, List<FoundData> found) {

  /** A restored directory has this term until etcd has run in it. */
  private static final long FIRST_TERM = 1;

  public OldClaim {
    found = List.copyOf(found);
  }

  /** The data on which its member would start in this directory; empty stands for the top one. */
  Optional<FoundData> in(Optional<String> directory) {
    String path = member + directory.map("/"::concat).orElse("");
    return found.stream().filter(data -> data.path().equals(path)).findAny();
  }

  /**
   * The directories below the top in which its member has run. A rebuild that was called off leaves
   * others.
   */
  Stream<String> usedDirectories() {
    return found.stream()
        .filter(
            data ->
                data.path().startsWith(member + "/")
                    && data.term() > FIRST_TERM
                    && !isUnusedCopy(data))
        .map(data -> data.path().substring(member.length() + 1))
        .filter(DirectoryNames::isLeaf);
  }

  /** Whether the same member got as far in an earlier directory. */
  private boolean isUnusedCopy(FoundData data) {
    return found.stream()
        .filter(
            other ->
                other.path().compareTo(data.path()) < 0
                    && owner(other).isPresent()
                    && owner(other).equals(owner(data)))
        .anyMatch(other -> other.term() >= data.term());
  }

  private static Optional<DiskContent.Owner> owner(FoundData data) {
    return data.content().flatMap(DiskContent::owner);
  }

  /** Data that is not where its member would look for any. */
  Optional<FoundData> misplaced() {
    return found.stream().anyMatch(data -> (data.path() + "/").startsWith(member + "/"))
        ? Optional.empty()
        : found.stream().findFirst();
  }
}
