package dev.requorum.core.internal.incident;

import dev.requorum.ports.kubernetes.WorkloadQuery;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Says what a look has to read besides the cluster's objects. */
public final class WorkloadQueries {

  private WorkloadQueries() {}

  /**
   * Heartbeats cost a request each. Only pods that may run on, and one step of a rebuild, need
   * them.
   */
  public static WorkloadQuery of(RecoveryRecord record) {
    boolean restores =
        Incidents.rebuilding(record).flatMap(Incident::step).equals(Optional.of(Step.RESTORE));
    LastKnown known = record.lastKnown();
    Set<String> nodes =
        new HashSet<>(restores ? all(known.members(), KnownMember::node) : Set.of());
    known.removed().forEach(member -> nodes.add(member.node()));
    known.admitted().forEach(pod -> nodes.add(pod.node()));
    return WorkloadQuery.of(all(known.members(), KnownMember::volumeUid), nodes);
  }

  private static Set<String> all(
      List<KnownMember> members, Function<KnownMember, Optional<String>> fact) {
    return members.stream().map(fact).flatMap(Optional::stream).collect(Collectors.toSet());
  }
}
