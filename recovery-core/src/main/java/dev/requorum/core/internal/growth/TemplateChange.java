package dev.requorum.core.internal.growth;

import dev.requorum.core.Observation;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Missing;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether members may start with another version or other options of etcd. While the quorum
 * is lost, a mistake there could keep the last member with the data from starting again.
 */
public final class TemplateChange {

  /** Lasting pod problems that no etcd version or option can fix. */
  private static final Set<String> ELSEWHERE = Set.of("Unschedulable", "Evicted", "FailedMount");

  private TemplateChange() {}

  /**
   * Whether the change must wait for a quorum. It does not wait if it may be a needed fix: a member
   * with data does not start, a running member would not start again, or a member that is Ready
   * refuses the operator.
   */
  public static boolean waits(Observation seen, Assessment assessment) {
    WorkloadView workload = seen.workload();
    return assessment.voters().size() > 1
        && assessment.verdict() != Verdict.QUORATE
        && assessment.missing(Missing.DOWN).stream()
            .noneMatch(voter -> doesNotStart(voter, workload))
        && workload.pods().value().orElse(List.of()).stream()
            .noneMatch(
                pod ->
                    (pod.running() && pod.outdated())
                        || (pod.ready() && seen.etcd().refusal(pod.name()).isPresent()));
  }

  private static boolean doesNotStart(Voter voter, WorkloadView workload) {
    Optional<String> trouble = workload.pod(voter.name()).flatMap(PodView::lastingTrouble);
    return trouble.isPresent() && !ELSEWHERE.contains(trouble.get());
  }
}
