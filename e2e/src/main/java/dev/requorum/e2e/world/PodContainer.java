package dev.requorum.e2e.world;

import static com.google.common.collect.Comparators.min;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The runs of one container, and its status. Only the thread of its pod changes it. */
final class PodContainer {
  /** The wait before a restart: none at first, then doubled each time. A long run resets it. */
  record BackOff(Duration initial, Duration longest) {}

  private static final ContainerState NONE = new ContainerState();

  final String restartPolicy;
  private final Container spec;
  private final PodSandbox sandbox;
  private final Supplier<BackOff> backOffs;
  private final Runnable changed;
  private volatile Optional<WorldProcess> process = Optional.empty();
  private BooleanSupplier ready = () -> false;
  private ContainerState state = waiting("PodInitializing", "");
  private ContainerState lastEnd = NONE;
  private int restarts;
  private Instant startedAt = Instant.now();
  private Instant notBefore = Instant.MIN;
  private Duration nextWait = Duration.ZERO;
  private boolean terminating;

  PodContainer(
      Container spec,
      String restartPolicy,
      PodSandbox sandbox,
      Supplier<BackOff> backOffs,
      Runnable changed) {
    this.spec = spec;
    this.restartPolicy = restartPolicy;
    this.sandbox = sandbox;
    this.backOffs = backOffs;
    this.changed = changed;
  }

  void startIfDue(boolean held) {
    if (isRunning() || isFinished()) {
      return;
    }
    if (held) {
      state = waiting("CrashLoopBackOff", "the world holds this pod down");
      notBefore = Instant.MIN;
    } else if (Instant.now().isAfter(notBefore)) {
      start();
    } else if (state.getTerminated() != null) {
      state = waiting("CrashLoopBackOff", "back-off restarting container " + spec.getName());
    }
  }

  void cannotStart(String reason, String message) {
    state = waiting(reason, message);
  }

  private void start() {
    try {
      WorldProcess started = sandbox.launch(spec);
      process = Optional.of(started);
      started.whenEnded(changed);
      restarts += hasStarted() ? 1 : 0;
      startedAt = Instant.now();
      state =
          new ContainerState(new ContainerStateRunning(WorldApi.timestamp(startedAt)), null, null);
      ready =
          spec.getReadinessProbe() == null
              ? () -> true
              : new ReadinessProbe(spec, sandbox.host().address(), started, changed)::isReady;
    } catch (CannotStartException e) {
      boolean pulledBefore = state.equals(waiting("ErrImagePull", e.getMessage()));
      state = waiting(pulledBefore ? "ImagePullBackOff" : e.reason, e.getMessage());
      notBefore = Instant.now().plusSeconds(1);
    }
  }

  /** Notices that the process has ended. */
  void observe() {
    if (!isRunning() || process().isPresent()) {
      return;
    }
    int exitCode = process.orElseThrow().awaitEnd(Duration.ofSeconds(10));
    String message = sandbox.volumes.terminationMessage(spec);
    if (message.isEmpty()
        && exitCode != 0
        && spec.getTerminationMessagePolicy().equals("FallbackToLogsOnError")) {
      message = process.orElseThrow().logTail(2048);
    }
    ended(exitCode, exitCode == 0 ? "Completed" : "Error", message);
    BackOff backOff = backOffs.get();
    boolean ranLong = startedAt.plus(backOff.longest().multipliedBy(2)).isBefore(Instant.now());
    Duration wait = ranLong ? Duration.ZERO : nextWait;
    notBefore = Instant.now().plus(wait);
    nextWait = wait.isZero() ? backOff.initial() : min(wait.multipliedBy(2), backOff.longest());
  }

  void lostInReboot(List<ContainerStatus> reported) {
    restarts = reported.isEmpty() ? 0 : reported.get(0).getRestartCount();
    ended(255, "Unknown", "");
  }

  private void ended(int exitCode, String reason, String message) {
    state =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(exitCode)
            .withReason(reason)
            .withMessage(message)
            .withStartedAt(WorldApi.timestamp(startedAt))
            .withFinishedAt(WorldApi.timestamp(Instant.now()))
            .endTerminated()
            .build();
    lastEnd = state;
  }

  /** Sends SIGTERM, once. */
  void terminate() {
    if (!terminating) {
      terminating = true;
      process.ifPresent(WorldProcess::terminate);
    }
  }

  /** No other run follows, so it no longer waits for one. */
  void settle() {
    if (hasStarted()) {
      state = lastEnd;
    }
  }

  Optional<WorldProcess> process() {
    return process.filter(WorldProcess::isAlive);
  }

  boolean isRunning() {
    return state.getRunning() != null;
  }

  boolean hasStarted() {
    return isRunning() || !lastEnd.equals(NONE);
  }

  boolean hasSucceeded() {
    return state.getTerminated() != null && state.getTerminated().getExitCode() == 0;
  }

  /** Whether it has ended, and its policy allows no restart. */
  boolean isFinished() {
    return restartPolicy.equals("Never")
        ? state.getTerminated() != null
        : restartPolicy.equals("OnFailure") && hasSucceeded();
  }

  ContainerStatus status() {
    ContainerStatus status = new ContainerStatus();
    status.setName(spec.getName());
    status.setImage(spec.getImage());
    status.setState(state);
    status.setLastState(state.equals(lastEnd) ? NONE : lastEnd);
    status.setRestartCount(restarts);
    status.setStarted(isRunning());
    status.setReady(isRunning() && ready.getAsBoolean());
    return status;
  }

  private static ContainerState waiting(String reason, String message) {
    return new ContainerState(null, null, new ContainerStateWaiting(message, reason));
  }

  String name() {
    return spec.getName();
  }
}
