package dev.requorum.core.rebuild;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.Survivor;
import java.util.Optional;

/**
 * Checks whether a rebuilt survivor is ready for new members. An embedding operator or a test can
 * supply its own check.
 */
@FunctionalInterface
public interface SurvivorHealth {

  /**
   * Returns why the survivor is not healthy yet; empty if it is.
   *
   * @param assessment the verdict on the same observation
   */
  Optional<String> complaint(Observation seen, Assessment assessment, Survivor survivor);

  /**
   * Returns a check that requires a running pod that is not being deleted. The expected member must
   * answer there, report itself as leader, have at least the revision that it was chosen with, and
   * confirm a linearizable member list.
   */
  static SurvivorHealth leadsItself() {
    return SurvivorHealth::unlessItLeads;
  }

  private static Optional<String> unlessItLeads(
      Observation seen, Assessment assessment, Survivor survivor) {
    Optional<PodView> pod = seen.workload().pod(survivor.name());
    if (pod.filter(p -> p.running() && !p.terminating()).isEmpty()) {
      return Optional.of(Words.podDown(pod.map(PodView::detail).orElse("")));
    }
    Optional<MemberStatus> status = seen.etcd().status(survivor.name());
    if (status.isEmpty()) {
      return Optional.of("it does not answer");
    }
    MemberStatus now = status.get();
    if (!now.id().equals(survivor.id())) {
      return Optional.of(Words.impostor(now));
    }
    if (!now.leadsItself() || assessment.members().isEmpty()) {
      return Optional.of("it does not lead yet");
    }
    return now.revision() < survivor.revision()
        ? Optional.of(
            "it has revision %d, but had %d when it was chosen"
                .formatted(now.revision(), survivor.revision()))
        : Optional.empty();
  }
}
