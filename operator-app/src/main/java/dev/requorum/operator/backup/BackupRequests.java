package dev.requorum.operator.backup;

import static dev.requorum.operator.api.EtcdBackupStatus.FAILED;
import static dev.requorum.operator.api.EtcdBackupStatus.PENDING;
import static dev.requorum.operator.api.EtcdBackupStatus.SUCCEEDED;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import dev.requorum.backup.Json;
import dev.requorum.fabric8.internal.ApiServer;
import dev.requorum.operator.api.BackupStatus;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.spec.BackupAsked;
import dev.requorum.ports.ClusterRef;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The EtcdBackups without a result. Each is tried once: a result is never changed again, not even
 * by an operator that does not know yet that another one leads.
 */
final class BackupRequests {

  private final ApiServer api;
  private final SetMultimap<ClusterRef, String> names =
      Multimaps.synchronizedSetMultimap(HashMultimap.create());

  BackupRequests(ApiServer api) {
    this.api = api;
  }

  Optional<ClusterRef> receive(EtcdBackup seen) {
    ClusterRef ref = new ClusterRef(seen.getMetadata().getNamespace(), seen.getSpec().clusterRef);
    String name = seen.getMetadata().getName();
    if (hasResult(seen)) {
      names.remove(ref, name);
      return Optional.empty();
    }
    String none = "there is no EtcdCluster " + ref.name() + " in namespace " + ref.namespace();
    Optional<String> refusal =
        api.find(EtcdCluster.class, ref.namespace(), ref.name())
            .filter(cluster -> !cluster.isMarkedForDeletion())
            .map(cluster -> BackupAsked.refusal(cluster))
            .orElse(Optional.of(none));
    if (refusal.isPresent()) {
      names.remove(ref, name);
      tell(seen, FAILED, refusal.get());
    } else {
      names.put(ref, name);
      if (seen.getStatus() == null || seen.getStatus().phase == null) {
        tell(seen, PENDING, "waiting for EtcdCluster " + ref.name());
      }
    }
    return Optional.of(ref);
  }

  boolean exist(ClusterRef cluster) {
    return names.containsKey(cluster);
  }

  /** Reads those for this cluster from the API server. */
  List<EtcdBackup> of(ClusterRef cluster) {
    List<EtcdBackup> open = new ArrayList<>();
    for (String name : List.copyOf(names.get(cluster))) {
      api.find(EtcdBackup.class, cluster.namespace(), name)
          .filter(found -> found.getSpec().clusterRef.equals(cluster.name()) && !hasResult(found))
          .ifPresentOrElse(open::add, () -> names.remove(cluster, name));
    }
    return open;
  }

  static boolean isIn(String phase, EtcdBackup request) {
    return request.getStatus() != null && phase.equals(request.getStatus().phase);
  }

  private static boolean hasResult(EtcdBackup request) {
    return isIn(SUCCEEDED, request) || isIn(FAILED, request);
  }

  void tell(EtcdBackup request, String phase, String message) {
    if (!isIn(phase, request) || !message.equals(request.getStatus().message)) {
      write(request, Map.of("phase", phase, "message", message));
    }
  }

  void succeed(EtcdBackup request, BackupStatus.Stored stored) {
    String message = "everything up to revision " + stored.revision + " is in " + stored.file;
    write(request, Map.of("phase", SUCCEEDED, "message", message, "stored", stored));
  }

  /** Does nothing if the EtcdBackup was changed meanwhile. The next round writes it then. */
  private void write(EtcdBackup request, Map<String, Object> status) {
    var version = Map.of("resourceVersion", request.getMetadata().getResourceVersion());
    String patch = Json.write(Map.of("metadata", version, "status", status));
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    api.unlessOvertaken(
        "write the status of EtcdBackup " + request.getMetadata().getName(),
        () -> api.client().resource(request).subresource("status").patch(merge, patch));
  }
}
