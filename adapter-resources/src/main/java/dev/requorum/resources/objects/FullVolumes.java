package dev.requorum.resources.objects;

import dev.requorum.core.disk.FullVolume;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.StorageSpec;
import dev.requorum.resources.status.Finding;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.OptionalLong;

/** Grows the claims of members whose volume is full, up to {@code volumeSizeLimit}. */
record FullVolumes(ClusterApi api, boolean mayGrow) {
  /** Returns what the condition {@code SpaceLeft} says of it. */
  Finding grow(FullVolume full) {
    String state =
        "Claim %s is full, so %s does not run"
            .formatted(full.volume().claim(), full.volume().member());
    String needs = "%s. It needs %s".formatted(state, size(full.needed()));
    OptionalLong growth = full.growthWithin(limit());
    String message;
    if (growth.isEmpty()) {
      message = needs + ": set spec.storageSpec.volumeSizeRequest or volumeSizeLimit to that.";
    } else {
      Quantity size = size(growth.getAsLong());
      message =
          MemberClaims.expand(api, full.volume().claim(), size)
              .map(why -> "%s, and cannot grow: %s".formatted(needs, why))
              .orElse("%s. It is being grown to %s.".formatted(state, size));
    }
    return Finding.Type.SPACE_LEFT.is(false, Reason.VOLUME_FULL, message);
  }

  private OptionalLong limit() {
    StorageSpec storage = api.cluster().getSpec().storageSpec;
    return !mayGrow || storage == null || storage.volumeSizeLimit == null
        ? OptionalLong.empty()
        : OptionalLong.of(storage.volumeSizeLimit.getNumericalAmount().longValue());
  }

  private static Quantity size(long bytes) {
    return new Quantity((bytes >> 20) + "Mi");
  }
}
