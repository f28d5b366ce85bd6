package dev.requorum.e2e.world;

import com.google.common.collect.Maps;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A node with its kubelet. While it is cut off from the API server, it neither reports nor learns
 * of changes, and its pods go on. Afterwards it catches up.
 */
public final class WorldNode {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  final World world;
  final String name;
  private final WorldApi api;
  private final Loop assigning = new Loop();
  private final Loop reporting = new Loop();

  /** By the uid of the pod. */
  private final Map<String, PodWorker> workers = new ConcurrentHashMap<>();

  /** Pods that had started a container when the node lost its power. */
  private final Set<String> interrupted = new HashSet<>();

  private volatile boolean on = true;

  WorldNode(World world, String name) {
    this.world = world;
    this.name = name;
    this.api = world.api;
    assigning.wakeOnChanges(api.pods);
    // Three threads, so that a slow request delays neither a heartbeat nor the end of a process.
    new Loop().start(name + " heartbeat", PERIOD, this::beat);
    assigning.start(name + " pods", PERIOD, this::assign);
    reporting.start(
        name + " status", PERIOD, () -> pods().forEach(pod -> api.unlessGone(() -> report(pod))));
  }

  /** Cuts the power: all its processes are dead when this returns. The API server is not told. */
  public synchronized void kill() {
    on = false;
    workers.values().forEach(worker -> worker.stop(Duration.ZERO));
    Await.until(
        "the pods of " + name + " end",
        Duration.ofSeconds(30),
        () -> livePods().findAny().isEmpty(),
        workers::keySet);
    interrupted.addAll(Maps.filterValues(workers, PodWorker::hasStarted).keySet());
    workers.clear();
  }

  /** Boots, and starts the pods that the API server still has. */
  public synchronized void revive() {
    on = true;
  }

  boolean isConnected() {
    return on && !world.network.isCut(Party.node(name), Party.apiServer());
  }

  Stream<PodWorker> livePods() {
    return workers.values().stream().filter(worker -> !worker.hasEnded());
  }

  void podChanged() {
    assigning.wake();
  }

  private List<Pod> pods() {
    return api.pods.getStore().list().stream()
        .filter(pod -> name.equals(pod.getSpec().getNodeName()))
        .toList();
  }

  private void beat() {
    if (!isConnected()) {
      return;
    }
    Node node = api.nodes.getStore().getByKey(name);
    if (node == null || !Readiness.isNodeReady(node)) {
      register();
    }
    LeaseBuilder lease = new LeaseBuilder().withNewMetadata().withName(name).endMetadata();
    lease.withNewSpec().withRenewTime(ZonedDateTime.now(ZoneOffset.UTC)).endSpec();
    api.client.resource(lease.build()).inNamespace("kube-node-lease").serverSideApply();
  }

  private void register() {
    var labels = Map.of("kubernetes.io/hostname", name, "kubernetes.io/os", "linux");
    NodeBuilder node = new NodeBuilder();
    node.withNewMetadata().withName(name).addToLabels(labels).endMetadata();
    String now = WorldApi.timestamp(Instant.now());
    var ready =
        new NodeCondition(now, now, "a node of the local world", "KubeletReady", "True", "Ready");
    api.patchStatus(
        api.client.resource(node.build()).serverSideApply(), Map.of("conditions", List.of(ready)));
  }

  /** Starts and stops workers. It makes no request. */
  private synchronized void assign() {
    if (!isConnected()) {
      return;
    }
    Map<String, Pod> pods = Maps.uniqueIndex(pods(), pod -> pod.getMetadata().getUid());
    workers.forEach(
        (uid, worker) -> {
          Pod pod = pods.get(uid);
          if (pod == null && worker.hasEnded()) {
            workers.remove(uid);
          } else if (pod == null) {
            worker.stop(Duration.ZERO);
          } else if (pod.isMarkedForDeletion()) {
            worker.stop(Duration.ofSeconds(pod.getMetadata().getDeletionGracePeriodSeconds()));
          }
        });
    pods.forEach(
        (uid, pod) -> {
          if (!workers.containsKey(uid) && mayStart(pod)) {
            workers.put(uid, new PodWorker(this, pod, interrupted.contains(uid)));
          }
        });
    reporting.wake();
  }

  /** An earlier pod of the same name ends first, so that its address is free. */
  private boolean mayStart(Pod pod) {
    return !pod.isMarkedForDeletion()
        && !Set.of("Succeeded", "Failed").contains(pod.getStatus().getPhase())
        && livePods().noneMatch(worker -> worker.party.equals(Party.of(pod)));
  }

  private void report(Pod pod) {
    ObjectMeta meta = pod.getMetadata();
    PodWorker worker = workers.get(meta.getUid());
    boolean ended = worker == null || worker.hasEnded();
    if (!isConnected()) {
      return;
    }
    if (worker != null) {
      worker.report(pod);
    }
    if (ended && pod.isMarkedForDeletion() && meta.getDeletionGracePeriodSeconds() > 0) {
      api.client.raw(
          "/api/v1/namespaces/%s/pods/%s".formatted(meta.getNamespace(), meta.getName()),
          "DELETE",
          Map.of("gracePeriodSeconds", 0, "preconditions", Map.of("uid", meta.getUid())));
    }
  }
}
