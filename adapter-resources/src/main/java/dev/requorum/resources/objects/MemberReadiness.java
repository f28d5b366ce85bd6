package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.EtcdContainer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The readiness probe of a member. etcd says that it is ready if it knows a leader and can read.
 */
final class MemberReadiness {
  private static final int FORMER_TIMEOUT_SECONDS = 1;
  private static final int FORMER_FAILURES = 3;

  private MemberReadiness() {}

  /**
   * A slow member has five seconds to answer. Without a leader, etcd does not answer in that time,
   * so each further failure that is allowed keeps it in the client Service for five seconds more.
   */
  static Probe probe(int port) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath("/readyz")
        .withNewPort(port)
        .endHttpGet()
        .withPeriodSeconds(1)
        .withTimeoutSeconds(5)
        .withFailureThreshold(2)
        .build();
  }

  /**
   * Gives a new StatefulSet the probe of an earlier release if all pods that it adopts have that
   * probe. Otherwise they would be outdated, and restart.
   */
  static void keepFormerProbe(StatefulSet next, List<Pod> pods) {
    List<Pod> adopted = pods.stream().filter(pod -> !pod.isMarkedForDeletion()).toList();
    if (!adopted.isEmpty()
        && adopted.stream()
            .allMatch(pod -> isFormer(EtcdContainer.of(pod).container().getReadinessProbe()))) {
      Probe probe = EtcdContainer.of(next).container().getReadinessProbe();
      probe.setTimeoutSeconds(FORMER_TIMEOUT_SECONDS);
      probe.setFailureThreshold(FORMER_FAILURES);
    }
  }

  private static boolean isFormer(@Nullable Probe probe) {
    return probe != null
        && Integer.valueOf(FORMER_TIMEOUT_SECONDS).equals(probe.getTimeoutSeconds());
  }
}
