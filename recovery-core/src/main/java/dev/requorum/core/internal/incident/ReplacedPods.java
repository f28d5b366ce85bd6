package dev.requorum.core.internal.incident;

import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.LossEvidence;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The pods of a majority were deleted between two looks. Their volumes may have come back before
 * that. If they were deleted by force behind a cut, they still serve.
 */
public record ReplacedPods(Situation now) {

  /** False after a short gap, in which no volume is attached, used and deleted again. */
  public boolean mayHaveQuorum() {
    return new LookGap(now).mayBeLong()
        && QuorumRule.mayBeMajority(members().size(), now.assessment().voters().size());
  }

  /** The voters that do not run, and may have lost a pod since the last look. */
  public List<String> members() {
    return now.assessment().voters().stream().filter(this::lostPodUnseen).map(Voter::name).toList();
  }

  /**
   * Adds what the next look needs to measure the gap, and to tell new pods from those of this one.
   */
  public LossEvidence notedIn(LossEvidence ofThisLook) {
    Stream<Instant> made =
        now.workload().pods().value().orElse(List.of()).stream()
            .flatMap(pod -> pod.made().stream());
    return statefulSet()
        .map(set -> new UnseenScaling(set, ofThisLook).expectingNoChange())
        .orElseGet(
            () ->
                ofThisLook.withStatefulSetVersions(now.incident().evidence().statefulSetVersions()))
        .withUptime(now.seen().uptime())
        .withNewestPod(
            Stream.concat(now.incident().evidence().newestPod().stream(), made)
                .max(Comparator.naturalOrder()));
  }

  private boolean lostPodUnseen(Voter voter) {
    Instant newestSeen = now.incident().evidence().newestPod().orElse(Instant.MIN);
    Optional<PodView> pod = now.workload().pod(voter.name());
    return !voter.runs()
        && mayHaveHadPod(voter)
        && !now.seen().unchangedPods().contains(voter.name())
        && (pod.isEmpty() || pod.flatMap(PodView::made).filter(newestSeen::isBefore).isPresent());
  }

  private boolean mayHaveHadPod(Voter voter) {
    OptionalInt ordinal = now.seen().goal().cluster().ordinalOf(voter.name());
    return ordinal.isPresent()
        && statefulSet()
            .map(
                set ->
                    set.window().contains(ordinal.getAsInt())
                        || new UnseenScaling(set, now.incident().evidence()).isPossible())
            .orElse(true);
  }

  private Optional<StatefulSetView> statefulSet() {
    return now.workload().statefulSet().value().flatMap(set -> set);
  }
}
