package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.resources.objects.Ensured.Refusal;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the claims of a cluster owners of the Secrets that its clients depend on, beside the
 * EtcdCluster. Kubernetes deletes an object only when all its owners are gone. So the CA and the
 * passwords stay as long as the data does, and a cluster that is created again adopts them.
 */
public record SecretsOfData(ClusterApi api, WorkloadView workload) {

  private static final String CLAIM = "PersistentVolumeClaim";

  /** All that is needed of a Secret here, so that no key stays in memory for it. */
  public static Secret withoutData(Secret secret) {
    return new SecretBuilder()
        .withMetadata(secret.getMetadata().edit().withManagedFields(List.of()).build())
        .build();
  }

  public static boolean isClaim(OwnerReference owner) {
    return CLAIM.equals(owner.getKind());
  }

  /**
   * Adds the claims that are missing among the owners. A Secret that was changed since it was read
   * is left to the next round.
   *
   * @return why Kubernetes refuses that
   */
  public Optional<Refusal> keep(List<Secret> secrets) {
    for (Secret secret : secrets) {
      List<OwnerReference> owners = secret.getMetadata().getOwnerReferences();
      List<OwnerReference> missing =
          claims()
              .filter(
                  claim -> owners.stream().noneMatch(one -> claim.getUid().equals(one.getUid())))
              .toList();
      if (!missing.isEmpty()) {
        Optional<Refusal> refusal =
            setOwners(secret, Stream.concat(owners.stream(), missing.stream()).toList());
        if (refusal.isPresent()) {
          return refusal;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Refusal> setOwners(Secret secret, List<OwnerReference> owners) {
    try {
      api.patch(secret, new JsonPatch().set("/metadata/ownerReferences", owners));
      return Optional.empty();
    } catch (NotWrittenException e) {
      return e.result.refusal();
    }
  }

  private Stream<OwnerReference> claims() {
    return workload.volumes().value().orElse(List.of()).stream()
        .filter(claim -> workload.usesClaims() && !claim.terminating())
        .map(SecretsOfData::owner)
        .distinct();
  }

  private static OwnerReference owner(VolumeView claim) {
    return new OwnerReference("v1", null, null, CLAIM, claim.claim(), claim.uid());
  }
}
