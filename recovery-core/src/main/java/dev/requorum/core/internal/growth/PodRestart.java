package dev.requorum.core.internal.growth;

import dev.requorum.core.Messages;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.Missing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes members that do not answer because a rollout or something else is replacing their
 * pods. That is temporary and needs no investigation.
 */
public final class PodRestart {

  /** How long a new pod counts as starting. */
  private static final Duration TO_START = Duration.ofMinutes(1);

  private PodRestart() {}

  /**
   * Waits for restarting members. Empty if no voter is missing, if any is missing for another
   * reason, or if the nodes are unknown.
   */
  public static Optional<NextStep> awaited(Observation seen, Assessment assessment) {
    List<Voter> missing = assessment.missing();
    boolean told = seen.workload().nodes().isKnown() && !missing.isEmpty();
    String names = Messages.names(missing.stream().map(Voter::name).toList());
    return told && missing.stream().allMatch(voter -> restarts(voter, seen))
        ? Optional.of(NextStep.hold(Reason.ROLLING_OUT, "Waiting for " + names + " to restart"))
        : Optional.empty();
  }

  private static boolean restarts(Voter voter, Observation seen) {
    return !voter.isMissing(Missing.GONE)
        && seen.workload()
            .pod(voter.name())
            .map(pod -> isReplaced(pod, seen))
            .orElseGet(() -> isBetweenPods(voter, seen));
  }

  /** The StatefulSet creates the next pod when the last one is gone, unless that is refused. */
  private static boolean isBetweenPods(Voter voter, Observation seen) {
    return voter.isMissing(Missing.DOWN)
        && MemberVolume.canHavePod(voter.name(), seen)
        && seen.workload().whyDown(voter.name()).isEmpty();
  }

  private static boolean isReplaced(PodView pod, Observation seen) {
    boolean young = pod.made().filter(made -> made.plus(TO_START).isAfter(seen.at())).isPresent();
    boolean starts = young && pod.lastingTrouble().isEmpty();
    return seen.workload().nodeReports(pod) && (pod.terminating() || starts);
  }
}
