package dev.requorum.resources.validation;

import static java.util.Objects.requireNonNullElse;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterSpec;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads manifests.
 *
 * @param defaults the policy for fields that a manifest does not have
 * @param imageRegistry the image, without its tag, for manifests that name none
 * @param domains the DNS domain in the names of a cluster's members
 */
public record SpecReader(
    RecoveryPolicy defaults, String imageRegistry, Function<EtcdCluster, String> domains) {

  /** Names the first invalid field and what is valid; empty if the manifest is accepted. */
  public Optional<String> refusal(EtcdCluster cluster) {
    if (cluster.getSpec() == null) {
      return Optional.of("spec is required: give at least spec.size and spec.version");
    }
    Objections objections = new Objections();
    new SpecRules(objections).check(cluster);
    RecoverySpecReader recovery = new RecoverySpecReader(cluster, objections);
    recovery.policy(defaults);
    recovery.wish();
    return objections.first();
  }

  /** What a manifest asks for, even a refused one; empty if it has no valid size. */
  public Optional<ClusterRequest> request(EtcdCluster cluster) {
    EtcdClusterSpec spec = cluster.getSpec();
    return spec != null && SpecRules.hasSize(spec)
        ? Optional.of(read(cluster, spec.size))
        : Optional.empty();
  }

  /** Enough to look at the members of a cluster with a spec. Never act on it: it has any size. */
  public ClusterRequest forLook(EtcdCluster cluster) {
    return request(cluster).orElseGet(() -> read(cluster, 1));
  }

  private ClusterRequest read(EtcdCluster cluster, int size) {
    EtcdClusterSpec spec = cluster.getSpec();
    RecoverySpecReader recovery = new RecoverySpecReader(cluster, new Objections());
    ClusterGoal goal =
        new ClusterGoal(
            cluster.ref(),
            size,
            spec.tls == null ? ClusterGoal.Scheme.HTTP : ClusterGoal.Scheme.HTTPS,
            cluster.annotation(EtcdCluster.ACKNOWLEDGE_DATA_LOSS),
            recovery.wish(),
            domains.apply(cluster));
    String registry = requireNonNullElse(spec.imageRegistry, imageRegistry);
    return new ClusterRequest(
        cluster, goal, recovery.policy(defaults), registry, MemberSecrets.none(), Optional.empty());
  }
}
