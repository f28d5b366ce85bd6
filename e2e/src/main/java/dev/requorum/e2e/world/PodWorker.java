package dev.requorum.e2e.world;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Runs one pod: its init containers in order, then its container. Native sidecars run beside them,
 * and end last. Each step looks at the processes, starts or ends what is due, and notes the status.
 */
final class PodWorker {
  final Party party;
  final PodSandbox sandbox;
  final Instant startTime = Instant.now();
  private final WorldNode node;
  private final Pod pod;
  private final Loop loop = new Loop();

  /** The last one is the main container. */
  private final List<PodContainer> containers = new ArrayList<>();

  private final PodContainer main;
  private final AtomicReference<Instant> killAt = new AtomicReference<>(Instant.MAX);
  private List<ContainerStatus> noted = List.of();
  private volatile boolean ready;
  private Instant readinessChanged = startTime;

  /** Empty until the pod is on the network. */
  private volatile Optional<PodStatus> status = Optional.empty();

  private Optional<PodStatus> reported = Optional.empty();
  private volatile boolean stopping;
  private volatile boolean ended;

  /** Starts the pod, unless it runs only once and a reboot has interrupted it. */
  PodWorker(WorldNode node, Pod pod, boolean interrupted) {
    this.node = node;
    this.pod = pod;
    this.party = Party.of(pod);
    this.sandbox = new PodSandbox(node, pod);
    String policy = pod.getSpec().getRestartPolicy();
    for (Container init : pod.getSpec().getInitContainers()) {
      String usual = policy.equals("Never") ? policy : "OnFailure";
      add(init, Objects.requireNonNullElse(init.getRestartPolicy(), usual));
    }
    main = add(pod.getSpec().getContainers().get(0), policy);
    if (interrupted) {
      main.lostInReboot(pod.getStatus().getContainerStatuses());
    }
    loop.start(party.name(), Duration.ofMillis(250), this::step);
  }

  private PodContainer add(Container spec, String restartPolicy) {
    var container =
        new PodContainer(
            spec, restartPolicy, sandbox, () -> node.world.backOffOf(party), loop::wake);
    containers.add(container);
    return container;
  }

  /** Sends SIGTERM now, and SIGKILL after that time. A later call can only shorten it. */
  void stop(Duration grace) {
    killAfter(grace);
    stopping = true;
    loop.wake();
  }

  private void killAfter(Duration grace) {
    killAt.accumulateAndGet(Instant.now().plus(grace), Comparators::min);
  }

  synchronized void killProcesses() {
    processes().forEach(WorldProcess::kill);
  }

  Stream<WorldProcess> processes() {
    return containers.stream().flatMap(container -> container.process().stream());
  }

  Optional<WorldProcess> process() {
    return main.process();
  }

  Optional<WorldProcess> process(String container) {
    return containers.stream()
        .filter(one -> one.name().equals(container))
        .findAny()
        .flatMap(PodContainer::process);
  }

  /**
   * Kubernetes marks the pods of a silent node as not ready, so an unchanged status may be news.
   */
  void report(Pod stored) {
    Optional<PodStatus> now = status;
    if (now.isPresent() && (!now.equals(reported) || ready != Readiness.isPodReady(stored))) {
      node.world.api.patchStatus(stored, now.get());
      reported = now;
    }
  }

  boolean hasStarted() {
    return containers.get(0).hasStarted();
  }

  /** Whether it was stopped, and has left the network. */
  boolean hasEnded() {
    return ended;
  }

  private synchronized void step() {
    containers.forEach(PodContainer::observe);
    if (stopping || isFinished()) {
      endContainers();
    } else {
      startContainers();
      if (node.isConnected()) {
        sandbox.volumes.refresh();
      }
    }
    if (stopping && containers.stream().noneMatch(PodContainer::isRunning)) {
      loop.stop();
      main.settle();
      sandbox.close();
      noteStatus();
      ended = true;
      node.podChanged();
    } else if (!noted.equals(containers.stream().map(PodContainer::status).toList())) {
      noteStatus();
      node.podChanged();
    }
  }

  private void startContainers() {
    if (!hasStarted() && node.world.readsHeldDisk(pod)) {
      main.cannotStart("CreateContainerConfigError", "the world holds this member down");
      return;
    }
    for (PodContainer container : containers) {
      container.startIfDue(node.world.held.contains(party));
      if (!(isSidecar(container) ? container.hasStarted() : container.hasSucceeded())) {
        return;
      }
    }
  }

  private void endContainers() {
    killAfter(Duration.ofSeconds(pod.getSpec().getTerminationGracePeriodSeconds()));
    if (Instant.now().isBefore(killAt.get())) {
      Lists.reverse(containers).stream()
          .filter(PodContainer::isRunning)
          .findFirst()
          .ifPresent(PodContainer::terminate);
    } else {
      killProcesses();
    }
  }

  private boolean isSidecar(PodContainer container) {
    return container != main && container.restartPolicy.equals("Always");
  }

  private boolean isFinished() {
    return main.isFinished()
        || containers.stream().anyMatch(one -> one.isFinished() && !one.hasSucceeded());
  }

  private String phase() {
    if ((stopping || isFinished()) && containers.stream().noneMatch(PodContainer::isRunning)) {
      return main.hasSucceeded() ? "Succeeded" : "Failed";
    }
    return main.hasStarted() ? "Running" : "Pending";
  }

  private void noteStatus() {
    noted = containers.stream().map(PodContainer::status).toList();
    if (ready != main.status().getReady()) {
      ready = main.status().getReady();
      readinessChanged = Instant.now();
    }
    status =
        Optional.of(
            new PodStatusBuilder()
                .withPhase(phase())
                .withStartTime(WorldApi.timestamp(startTime))
                .withPodIP(sandbox.host().address())
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready ? "True" : "False")
                .withLastTransitionTime(WorldApi.timestamp(readinessChanged))
                .endCondition()
                .withInitContainerStatuses(noted.subList(0, noted.size() - 1))
                .withContainerStatuses(main.status())
                .build());
  }
}
