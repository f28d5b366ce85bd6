package dev.requorum.core.engine;

import dev.requorum.core.Observation;
import dev.requorum.core.engine.PodBookmarks.Bookmark;
import dev.requorum.core.internal.fence.UnseenMajority;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Uptime;
import java.util.Optional;
import java.util.Set;

/**
 * Asks which pods did not change during a long gap, before {@link UnseenMajority} assumes they did.
 */
record PodHistory(Ports ports) {

  /** The observation of this situation, with the pods that are known not to have changed. */
  Observation addedTo(Situation now) {
    Observation seen = now.seen();
    ClusterRef cluster = seen.goal().cluster();
    Optional<String> from =
        ports
            .podBookmarks()
            .flatMap(all -> all.find(cluster))
            .filter(bookmark -> lastLook(now.record()).equals(Optional.of(bookmark.look())))
            .map(Bookmark::podsVersion);
    Optional<String> to = seen.workload().podsVersion();
    if (from.isEmpty() || to.isEmpty() || !now.unseenMajority().lostPodsBetweenLooks()) {
      return seen;
    }
    Set<String> members = Set.copyOf(now.unseenMajority().votersThatLostPods());
    return seen.withUnchangedPods(
        ports.workload().unchangedPods(cluster, members, from.get(), to.get()));
  }

  /** Keeps a bookmark if the stored record has the evidence of this look. */
  void recorded(Observation seen, RecoveryRecord stored) {
    lastLook(stored)
        .filter(look -> seen.uptime().equals(Optional.of(look)))
        .flatMap(look -> seen.workload().podsVersion().map(version -> new Bookmark(look, version)))
        .ifPresent(
            bookmark ->
                ports.podBookmarks().ifPresent(all -> all.keep(seen.goal().cluster(), bookmark)));
  }

  /** Empty after the point of no return, when no decision needs the history of pods. */
  private static Optional<Uptime> lastLook(RecoveryRecord record) {
    return record
        .ongoing()
        .filter(incident -> incident.noReturnAt().isEmpty())
        .flatMap(incident -> incident.evidence().uptime());
  }
}
