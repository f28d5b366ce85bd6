package dev.requorum.core.backup;

import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupTry.Failed;
import dev.requorum.ports.backup.BackupTry.Progress;
import dev.requorum.ports.backup.BackupTry.Starting;
import dev.requorum.ports.backup.BackupTry.Stored;
import dev.requorum.ports.kubernetes.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a try has ended, and how. A backup counts only if its pod reports that it has
 * restored and stored it. Only a kubelet can report that, so a try that has not ended is given up
 * if
 *
 * <ul>
 *   <li>its pod has not started after five minutes, and something keeps it from starting;
 *   <li>its node does not report;
 *   <li>its pod was evicted or deleted, and is still there after its termination grace period; or
 *   <li>its deadline has passed.
 * </ul>
 *
 * <p>Not guaranteed: that a pod which is given up has stopped. It may still store its backup, while
 * or after later pods store theirs. That backup is not remembered, and {@link Retention} keeps such
 * a pod from deleting later ones.
 */
final class TryResult {

  /** New nodes and volumes may take some minutes. */
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  private TryResult() {}

  /** Returns what the pod reported, or {@link Failed} if the try is given up. */
  static Progress of(BackupTry pod, BackupObservation seen) {
    Progress reported = pod.progress();
    if (reported instanceof Stored || reported instanceof Failed) {
      return reported;
    }
    return whyGivenUp(pod, seen).<Progress>map(Failed::new).orElse(reported);
  }

  private static Optional<String> whyGivenUp(BackupTry pod, BackupObservation seen) {
    Instant now = seen.at();
    if (pod.progress() instanceof Starting starting
        && starting.trouble().isPresent()
        && now.isAfter(pod.createdAt().plus(START_LIMIT))) {
      return Optional.of(inWords(starting));
    }
    Optional<NodeView> node =
        seen.cluster().flatMap(turn -> pod.node().flatMap(turn.observation().workload()::node));
    if (node.isPresent() && !node.get().reporting()) {
      return Optional.of("the node %s of its pod does not report".formatted(node.get().name()));
    }
    if (pod.removalDue().filter(now::isAfter).isPresent()) {
      return Optional.of("its pod was deleted or evicted before it ended");
    }
    return now.isAfter(pod.deadline())
        ? Optional.of("its pod did not end by " + pod.deadline())
        : Optional.empty();
  }

  static String inWords(Starting starting) {
    return starting.trouble().map("its pod does not start: "::concat).orElse("its pod starts");
  }
}
