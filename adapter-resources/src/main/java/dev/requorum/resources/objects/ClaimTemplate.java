package dev.requorum.resources.objects;

import static java.util.Objects.requireNonNullElse;

import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.api.StorageSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What the StatefulSet makes the claims of new members from. Kubernetes lets nobody change it. */
final class ClaimTemplate {

  /** An annotation that differs after each change of the template. */
  private static final String MADE = "operator.etcd.io/claim-template";

  private ClaimTemplate() {}

  static PersistentVolumeClaim of(StorageSpec asked) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName(EtcdPod.DATA_VOLUME)
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withStorageClassName(asked.storageClassName)
        .withNewResources()
        .addToRequests("storage", asked.volumeSizeRequest)
        .addToLimits("storage", requireNonNullElse(asked.volumeSizeLimit, asked.volumeSizeRequest))
        .endResources()
        .endSpec()
        .build();
  }

  /** The StatefulSet with the size and the class that are asked for; empty if it has them. */
  static Optional<StatefulSet> corrected(StatefulSet live, EtcdClusterSpec asked, Instant now) {
    StatefulSet corrected = Serialization.clone(live);
    PersistentVolumeClaim template = StatefulSets.claimTemplate(corrected).orElse(null);
    if (template == null || !asked.hasOwnClaims() || isSame(template, of(asked.storageSpec))) {
      return Optional.empty();
    }
    template.getSpec().setStorageClassName(asked.storageSpec.storageClassName);
    template.getSpec().setResources(of(asked.storageSpec).getSpec().getResources());
    template.getMetadata().setAnnotations(Map.of(MADE, now.toString()));
    return Optional.of(corrected);
  }

  /**
   * Whether the StatefulSet would make the claim in the same way again. Claims that are younger
   * than it were made by it, whatever an admission webhook changed in them.
   */
  static boolean isOf(StatefulSet live, PersistentVolumeClaim claim) {
    String created = claim.getMetadata().getCreationTimestamp();
    boolean younger = created.compareTo(live.getMetadata().getCreationTimestamp()) >= 0;
    return StatefulSets.claimTemplate(live)
        .filter(template -> made(template).equals(made(claim)))
        .filter(template -> younger || isSame(claim, template))
        .isPresent();
  }

  /** The size that a claim asks for. Its volume may be larger. */
  static Quantity size(PersistentVolumeClaim claim) {
    return Objects.requireNonNull(claim.getSpec().getResources().getRequests().get("storage"));
  }

  private static Optional<String> made(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getMetadata().getAnnotations()).map(all -> all.get(MADE));
  }

  private static boolean isSame(PersistentVolumeClaim a, PersistentVolumeClaim b) {
    return Objects.equals(a.getSpec().getStorageClassName(), b.getSpec().getStorageClassName())
        && size(a).equals(size(b));
  }
}
