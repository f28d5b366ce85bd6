package dev.requorum.resources.validation;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.resources.api.EtcdCluster;
import java.util.Optional;

/**
 * What a manifest asks for. If it is refused, use only the goal and the policy: they are enough for
 * a recovery.
 *
 * @param keptTag the tag that the pod template keeps instead of {@code spec.version}
 */
public record ClusterRequest(
    EtcdCluster cluster,
    ClusterGoal goal,
    RecoveryPolicy policy,
    String imageRegistry,
    MemberSecrets secrets,
    Optional<String> keptTag) {

  public ClusterRequest with(MemberSecrets others) {
    return new ClusterRequest(cluster, goal, policy, imageRegistry, others, keptTag);
  }

  public ClusterRequest keeping(Optional<String> tag) {
    return new ClusterRequest(cluster, goal, policy, imageRegistry, secrets, tag);
  }

  public EtcdRelease version() {
    return EtcdRelease.parse(cluster.getSpec().version).orElseThrow();
  }

  public String image() {
    return imageRegistry + ":" + keptTag.orElseGet(() -> tagOf(version()));
  }

  public static String tagOf(EtcdRelease version) {
    return "v" + version;
  }
}
