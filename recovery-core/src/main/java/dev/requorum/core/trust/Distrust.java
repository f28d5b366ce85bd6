package dev.requorum.core.trust;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which members restart because their Secrets were made anew with a CA that they do not
 * trust. etcd reads its CAs only when it starts.
 *
 * <p>Such members restart together and without a quorum: one that restarts alone could not reach
 * the others. A pod is restarted only if it has refused a handshake, is no newer than the Secrets,
 * and gets its data back. So no pod restarts twice for the same Secrets.
 *
 * @param secretsMade when the Secrets of the members were created
 * @param accepts by their names, whether members accept the certificates. Those that gave no answer
 *     are missing
 * @param mayChange false while the cluster is paused or its manifest is refused
 */
public record Distrust(
    WorkloadView workload, Instant secretsMade, Map<String, Boolean> accepts, boolean mayChange) {

  public Distrust {
    accepts = Map.copyOf(accepts);
  }

  /** Whether the pod may have started with earlier Secrets. Both times are in whole seconds. */
  static boolean mayRefuse(PodView pod, Instant secretsMade) {
    return pod.serving() == Serving.TLS
        && !pod.terminating()
        && pod.made().filter(secretsMade::isBefore).isEmpty();
  }

  /** Whether all members are known to accept these Secrets, so that nobody has to ask again. */
  public boolean isSettled() {
    return workload.pods().isKnown()
        && suspects().stream().allMatch(pod -> accepts.getOrDefault(pod.name(), false));
  }

  /**
   * The pods to restart now. None if the rest could not be a majority afterwards: the members may
   * still have a quorum over the connections that they have.
   */
  public List<PodView> toRestart() {
    int all = pods().size();
    return mayChange && 2 * (all - kept().size()) > all
        ? refusing().stream().filter(this::getsItsDataBack).toList()
        : List.of();
  }

  /** What is so and what happens next; empty if no member is known to refuse. */
  public Optional<String> message() {
    if (refusing().isEmpty()) {
      return Optional.empty();
    }
    String next = "The operator restarts them; give the clients the new ca.crt.";
    if (!mayChange) {
      next = "They restart when the cluster is not paused and its manifest is accepted.";
    } else if (!kept().isEmpty()) {
      next =
          "A new pod of %s might not get its data: restart etcd in its container, and keep the pod."
              .formatted(kept().get(0).name());
    }
    return Optional.of(
        "Members run with another CA than that in the Secrets, so new connections fail: %s. %s"
            .formatted(Messages.names(refusing().stream().map(PodView::name).toList()), next));
  }

  private List<PodView> pods() {
    return workload.pods().value().orElse(List.of());
  }

  private List<PodView> suspects() {
    return pods().stream().filter(pod -> mayRefuse(pod, secretsMade)).toList();
  }

  private List<PodView> refusing() {
    return suspects().stream().filter(pod -> !accepts.getOrDefault(pod.name(), true)).toList();
  }

  private List<PodView> kept() {
    return refusing().stream().filter(pod -> !getsItsDataBack(pod)).toList();
  }

  private boolean getsItsDataBack(PodView pod) {
    return MemberVolume.outlastsRestart(pod, workload);
  }
}
