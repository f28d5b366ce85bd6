package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All etcd processes of a cluster that may run, by one observation and the record. */
public record Processes(List<EtcdProcess> all, WorkloadView workload) {

  public Processes {
    all = List.copyOf(all);
  }

  public static Processes of(
      Observation seen, Assessment assessment, RecoveryRecord record, RecoveryPolicy policy) {
    RebuildProcesses rebuild = new RebuildProcesses(seen, assessment, record, policy);
    FormerProcesses former = new FormerProcesses(seen, record.lastKnown(), policy);
    Predicate<String> isInUse =
        name ->
            assessment
                .members()
                .map(members -> members.stream().map(Member::podName).anyMatch(name::equals))
                .orElse(true);
    return new Processes(
        Stream.of(
                rebuild.members(),
                rebuild.otherPods(),
                former.removedMembers(isInUse),
                former.admittedPods(isInUse),
                rebuild.unseenPods(),
                rebuild.ofLostDirectory(),
                rebuild.flaggedPods())
            .flatMap(some -> some)
            .toList(),
        seen.workload());
  }

  /** Leaves out the member of that name and its pod, but no former member. */
  public Processes except(String survivor) {
    return new Processes(
        all.stream().filter(one -> one.wasRemoved() || !one.name().equals(survivor)).toList(),
        workload);
  }

  /** Empty if the act of this row may be done. Those on silent nodes come first. */
  public List<Obstacle> holdingUp(FenceRule rule) {
    return all.stream()
        .filter(process -> rule.demandOn(process.role()).isPresent())
        .map(process -> new Obstacle(process, ProcessState.of(process, workload)))
        .filter(one -> !rule.demandOn(one.process().role()).orElseThrow().isMetBy(one.state()))
        .filter(one -> !(rule.goesOnWithoutRightToNodes() && isNeverKnown(one.state(), workload)))
        .sorted(Comparator.comparing(one -> one.silentNode().isEmpty()))
        .toList();
  }

  public Optional<Obstacle> firstHoldingUp(FenceRule rule) {
    return holdingUp(rule).stream().findFirst();
  }

  static boolean isNeverKnown(ProcessState state, WorkloadView workload) {
    return state instanceof ProcessState.Unknown && !workload.nodesMayBeReadLater();
  }
}
