package dev.requorum.ports.kubernetes;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A member's pod as the API server knows it.
 *
 * @param made its creation time; empty if unknown
 * @param ip the pod's address; empty until it has one
 * @param node its node; empty until it is scheduled
 * @param ready the pod's Ready condition is True
 * @param running the etcd container's state is running
 * @param terminating it has a deletion timestamp
 * @param forceFlag this pod's etcd was started with {@code --force-new-cluster}
 * @param serving how its etcd serves
 * @param outdated its template is neither the StatefulSet's current one nor known to start equally
 *     well
 * @param restarts how often its etcd container was restarted in this pod; Kubernetes waits longer
 *     each time: 10 s, 20 s, 40 s, up to 5 min
 * @param detail why it does not run, in Kubernetes' words ("CrashLoopBackOff", "Unschedulable:
 *     ..."), or empty
 */
public record PodView(
    String name,
    String uid,
    Optional<Instant> made,
    Optional<String> ip,
    Optional<String> node,
    boolean ready,
    boolean running,
    boolean terminating,
    boolean forceFlag,
    Serving serving,
    boolean outdated,
    int restarts,
    String detail) {

  /** Matches the kubelet and scheduler reasons for problems that persist. */
  private static final Pattern LASTING =
      Pattern.compile(
          "CrashLoopBackOff|ImagePullBackOff|ErrImagePull|InvalidImageName|ErrImageNeverPull"
              + "|CreateContainerConfigError|CreateContainerError|RunContainerError|Unschedulable"
              + "|Evicted|FailedMount");

  /** Creates a view of a pod without TLS whose creation time is unknown. */
  public PodView(
      String name,
      String uid,
      Optional<String> ip,
      Optional<String> node,
      boolean ready,
      boolean running,
      boolean terminating,
      boolean forceFlag,
      boolean outdated,
      int restarts,
      String detail) {
    this(
        name,
        uid,
        Optional.empty(),
        ip,
        node,
        ready,
        running,
        terminating,
        forceFlag,
        Serving.PLAIN_TEXT,
        outdated,
        restarts,
        detail);
  }

  /**
   * Returns the Kubernetes reason why the pod does not start, if waiting is unlikely to help. Empty
   * if it runs, is being deleted, or has only just started or crashed.
   */
  public Optional<String> lastingTrouble() {
    return running || terminating
        ? Optional.empty()
        : LASTING.matcher(detail).results().map(MatchResult::group).findFirst();
  }

  /** Whether its etcd has ended, and does not run now. */
  public boolean hasCrashed() {
    return !running && !terminating && (restarts > 0 || detail.contains("CrashLoopBackOff"));
  }

  /** Whether this is the same pod, and its etcd has neither started nor ended since. */
  public boolean isStill(PodView now) {
    return uid.equals(now.uid) && restarts == now.restarts && running == now.running;
  }
}
