package dev.requorum.core.internal.growth;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Voters that the StatefulSet does not run, because a rebuild was called off or it was scaled down.
 * They have their data, and are run again. That needs no quorum, and may bring it back.
 */
public final class StoppedVoters {

  private StoppedVoters() {}

  /** Runs the last known voters, unless their volumes cannot be one history. */
  public static Optional<NextStep> runLastKnown(Observation seen, LastKnown known) {
    return known.diverged()
        ? Optional.empty()
        : run(seen, known.voters().stream().map(KnownMember::name));
  }

  /**
   * Runs them. Empty if there are none, if the StatefulSet cannot be read, and while its pods would
   * start with {@code --force-new-cluster}.
   *
   * @param voters their names
   */
  public static Optional<NextStep> run(Observation seen, Stream<String> voters) {
    Optional<StatefulSetView> set = seen.workload().statefulSet().value().flatMap(found -> found);
    if (set.isEmpty() || set.get().armed()) {
      return Optional.empty();
    }
    IntStream ordinals = voters.flatMapToInt(one -> seen.goal().cluster().ordinalOf(one).stream());
    OrdinalWindow all = set.get().window().including(ordinals.toArray());
    return GrowthContext.run(set.get(), all, "Running all voters again: pods " + all);
  }
}
