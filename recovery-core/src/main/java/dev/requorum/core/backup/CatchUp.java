package dev.requorum.core.backup;

import java.util.Optional;

/**
 * Decides whether the pod of a log may ask etcd for the revisions that it lacks. For each 1,000
 * that a member sends, it loads all of them, and applies no write meanwhile.
 *
 * @param mostBehind in revisions
 */
public record CatchUp(long mostBehind) {
  public static final CatchUp USUAL = new CatchUp(30_000);

  private static final int MOST_WATCHES = 3;

  /**
   * Why the pod must leave them out; empty if it may ask.
   *
   * @param last the last revision that it has
   * @param current that of the cluster
   * @param failedWatches how many watches in a row etcd has accepted, and brought nothing new with
   */
  public Optional<String> whyNot(long last, long current, int failedWatches) {
    if (current - last > mostBehind) {
      return Optional.of(
          "it was %d revisions behind, and catching up would harm etcd".formatted(current - last));
    }
    return failedWatches < MOST_WATCHES
        ? Optional.empty()
        : Optional.of("%d watches brought no revision after %d".formatted(failedWatches, last));
  }
}
