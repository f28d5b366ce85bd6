package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.Messages;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.LastKnown;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Pods whose etcd runs, but gives the operator no answer, or refuses it. */
public record SilentPods(Observation seen, LastKnown known) {

  /**
   * Restarts such a pod if its template or its secrets are outdated, since that may be the cause.
   * Its data must come back, and etcd must show that the cluster can do without it: all others have
   * a leader, or no pod has ever had one.
   */
  public Optional<NextStep> restartOutdated() {
    return pods()
        .filter(
            pod ->
                seen.workload().isToRestart(pod)
                    && pod.running()
                    && !pod.terminating()
                    && !answers(pod.name())
                    && getsItsDataBack(pod))
        .filter(pod -> othersServe(pod) || neverServed())
        .max(Comparator.comparing(PodView::name))
        .map(
            pod ->
                NextStep.act(
                    new Action.RestartPod(pod.name(), pod.uid()),
                    Reason.ROLLING_OUT,
                    "Restarting %s with the new template, since it does not answer with the former one"
                        .formatted(pod.name())));
  }

  /**
   * Says with which words voters refuse the operator; empty if none does. A learner may not have
   * the users yet.
   */
  public Optional<NextStep> lockedOut() {
    List<String> refusing =
        pods()
            .map(PodView::name)
            .filter(name -> seen.etcd().refusal(name).isPresent())
            .filter(
                name ->
                    known.members().stream()
                        .noneMatch(one -> one.learner() && one.name().equals(name)))
            .sorted()
            .toList();
    return refusing.stream()
        .findFirst()
        .flatMap(seen.etcd()::refusal)
        .map(
            words ->
                NextStep.block(
                    Reason.LOCKED_OUT,
                    "etcd's authentication is on, and refuses the operator at %s: %s. Nothing is repaired until it can log in"
                        .formatted(Messages.names(refusing), words)));
  }

  private boolean answers(String pod) {
    return seen.etcd().status(pod).isPresent() && seen.etcd().refusal(pod).isEmpty();
  }

  private boolean getsItsDataBack(PodView pod) {
    return MemberVolume.outlastsRestart(pod, seen.workload())
        && !statefulSet().orElseThrow().armed();
  }

  /**
   * A pod that is Ready in a cluster of one or two serves clients that only the operator cannot
   * reach.
   */
  private boolean othersServe(PodView pod) {
    List<String> others =
        statefulSet()
            .orElseThrow()
            .window()
            .ordinals()
            .mapToObj(seen.goal().cluster()::memberName)
            .filter(name -> !name.equals(pod.name()))
            .toList();
    boolean needed = others.size() < 2 && pod.ready() && seen.etcd().refusal(pod.name()).isEmpty();
    return !needed && others.stream().allMatch(this::hasLeader);
  }

  /** etcd tells that to the kubelet, even if it refuses the operator. */
  private boolean hasLeader(String name) {
    return seen.workload()
        .pod(name)
        .filter(pod -> !pod.terminating())
        .filter(
            pod ->
                seen.etcd()
                        .status(name)
                        .filter(status -> !status.learner())
                        .flatMap(MemberStatus::leader)
                        .isPresent()
                    || (pod.ready() && seen.etcd().refusal(name).isPresent()))
        .isPresent();
  }

  private boolean neverServed() {
    return known.members().isEmpty() && pods().noneMatch(pod -> pod.ready() || answers(pod.name()));
  }

  private Optional<StatefulSetView> statefulSet() {
    return seen.workload().statefulSet().value().flatMap(set -> set);
  }

  private Stream<PodView> pods() {
    return seen.workload().pods().value().orElse(List.of()).stream();
  }
}
