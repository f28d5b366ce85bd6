package dev.requorum.operator.spec;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.ports.ClusterGoal;

/**
 * What a manifest asks for. If it is refused, use only the goal and the policy: they are enough for
 * a recovery.
 */
public record ClusterRequest(
    EtcdCluster cluster,
    ClusterGoal goal,
    RecoveryPolicy policy,
    String imageRegistry,
    MemberSecrets secrets) {

  public ClusterRequest with(MemberSecrets others) {
    return new ClusterRequest(cluster, goal, policy, imageRegistry, others);
  }

  public EtcdRelease version() {
    return EtcdRelease.parse(cluster.getSpec().version).orElseThrow();
  }

  public String image() {
    return imageRegistry + ":v" + version();
  }
}
