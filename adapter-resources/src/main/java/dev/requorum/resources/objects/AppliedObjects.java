package dev.requorum.resources.objects;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.fabric8.objects.Owners;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;

/**
 * Remembers what this process applied, so that it does not write the same object in every round. An
 * object that another client changed since is applied again.
 */
final class AppliedObjects {

  private final Cache<String, String> applied =
      CacheBuilder.newBuilder().maximumSize(16_384).build();

  /** Whether exactly this was applied to the live object, which nobody changed since. */
  boolean matches(HasMetadata wanted, Optional<? extends HasMetadata> live) {
    String known = applied.getIfPresent(Owners.describe(wanted));
    return live.isPresent() && mark(wanted, live.get()).equals(known);
  }

  void apply(ClusterApi api, HasMetadata wanted) {
    var request = api.resource(wanted).fieldManager(ClusterObjects.FIELD_MANAGER).forceConflicts();
    HasMetadata stored = NotWrittenException.write(wanted, request::serverSideApply);
    applied.put(Owners.describe(wanted), mark(wanted, stored));
  }

  /** Only objects with a generation can change their status without a change of their spec. */
  private static String mark(HasMetadata wanted, HasMetadata stored) {
    ObjectMeta now = stored.getMetadata();
    Object version = now.getGeneration() == null ? now.getResourceVersion() : now.getGeneration();
    HasMetadata copy = Serialization.clone(wanted);
    copy.getMetadata().setResourceVersion(null);
    return now.getUid() + " " + version + " " + Serialization.asJson(copy);
  }
}
