package dev.requorum.e2e.bench;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Watches a cluster, and notes when the step of its recovery changes, or one of its pods. */
final class ClusterProfile implements AutoCloseable {

  private record Change(Instant at, String what) {}

  private final String prefix;
  private final List<Change> changes = new ArrayList<>();
  private final Map<String, String> states = new HashMap<>();
  private final Map<String, String> addresses = new HashMap<>();
  private final List<CompletableFuture<?>> watches;
  private List<String> pods = List.of();

  ClusterProfile(TestCluster cluster) {
    prefix = cluster.name() + "-";
    watches =
        List.of(
            cluster.resource().informOnCondition(this::noteSteps),
            cluster.client().pods().informOnCondition(this::notePods));
  }

  private synchronized boolean noteSteps(List<EtcdCluster> clusters) {
    for (EtcdCluster cluster : clusters) {
      var recovery = cluster.getStatus().recovery;
      note("recovery", recovery.phase + ", " + recovery.reason);
    }
    return false;
  }

  private synchronized boolean notePods(List<Pod> all) {
    List<Pod> own = all.stream().filter(pod -> name(pod).startsWith(prefix)).toList();
    List<String> names = own.stream().map(ClusterProfile::name).toList();
    pods.stream().filter(name -> !names.contains(name)).forEach(name -> note(name, "is gone"));
    pods = names;
    addresses.clear();
    for (Pod pod : own) {
      note(name(pod), state(pod));
      addresses.put(name(pod), Objects.requireNonNullElse(pod.getStatus().getPodIP(), ""));
    }
    return false;
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getName();
  }

  private static String state(Pod pod) {
    String containers =
        Pods.containers(pod)
            .filter(container -> container.getState().getWaiting() == null)
            .map(ClusterProfile::state)
            .collect(Collectors.joining());
    return (pod.isMarkedForDeletion() ? "is being deleted" : "exists") + containers;
  }

  private static String state(ContainerStatus container) {
    return ", "
        + container.getName()
        + (container.getState().getRunning() == null ? " ended" : " runs");
  }

  private void note(String subject, String state) {
    if (!state.equals(states.put(subject, state))) {
      changes.add(new Change(Instant.now(), subject + ": " + state));
    }
  }

  /** Empty text if the pod has none. */
  synchronized String address(String pod) {
    return addresses.getOrDefault(pod, "");
  }

  /** Prints the changes after this moment, with the seconds since then. */
  synchronized void print(Instant since) {
    for (Change change : changes) {
      if (change.at().isAfter(since)) {
        double seconds = Duration.between(since, change.at()).toMillis() / 1e3;
        System.out.printf(Locale.ROOT, "%7.2f s  %s%n", seconds, change.what());
      }
    }
  }

  @Override
  public void close() {
    watches.forEach(watch -> watch.cancel(false));
  }
}
