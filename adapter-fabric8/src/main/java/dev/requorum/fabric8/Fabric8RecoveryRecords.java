package dev.requorum.fabric8;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.status.RecoveryStatusJson;
import dev.requorum.fabric8.status.RecoveryStatusMapper;
import dev.requorum.fabric8.status.UnreadableStatusException;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.RecordNotKept;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.UnreadableRecord;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the record in {@code status.recovery} of the EtcdCluster, and writes nothing else. Its
 * version is the resource version, so any other change of the resource costs one more look.
 *
 * <p>RBAC: {@code etcdclusters} get; {@code etcdclusters/status} patch.
 */
public final class Fabric8RecoveryRecords implements RecoveryRecords {

  /** At the end of a version: a patch has to add {@code status} first. */
  private static final String WITHOUT_STATUS = " without status";

  private static final PatchContext DRY_RUN =
      new PatchContext.Builder().withPatchType(PatchType.JSON).withDryRun(List.of("All")).build();

  private final ApiServer api;

  /** The paths of the fields that the API server is known to keep. */
  private final Set<String> keptFields = ConcurrentHashMap.newKeySet();

  public Fabric8RecoveryRecords(KubernetesClient client) {
    this.api = new ApiServer(client);
  }

  @Override
  public Versioned load(ClusterRef cluster) {
    GenericKubernetesResource stored =
        new ClusterReader(api, cluster)
            .etcdCluster()
            .orElseThrow(() -> new PortFailure("read EtcdCluster " + cluster, "it does not exist"));
    try {
      return understood(stored);
    } catch (UnreadableStatusException e) {
      throw new UnreadableRecord("EtcdCluster " + cluster, e);
    }
  }

  @Override
  public Optional<Versioned> store(ClusterRef cluster, RecoveryRecord next, String version) {
    JsonPatch patch = new JsonPatch();
    if (version.endsWith(WITHOUT_STATUS)) {
      patch.set("/status", Map.of());
    }
    Map<?, ?> stored = RecoveryStatusJson.write(RecoveryStatusMapper.toStatus(next));
    patch.set("/status/recovery", stored);
    String locked = patch.lockedTo(version.replace(WITHOUT_STATUS, ""));
    // With only a name, the client would read the resource before it patches it.
    GenericKubernetesResource named = new GenericKubernetesResource();
    named.setMetadata(new ObjectMetaBuilder().withName(cluster.name()).build());
    var all = api.client().genericKubernetesResources(ClusterReader.ETCD_CLUSTER);
    var status = all.inNamespace(cluster.namespace()).resource(named).subresource("status");
    String what = "write status of EtcdCluster " + cluster;
    // A part of a record could not be read any more, so a new shape is tried first.
    Set<String> fields = new TreeSet<>();
    addFields("", stored, fields);
    if (!keptFields.containsAll(fields)) {
      var tried =
          api.unlessOvertaken(what, () -> status.patch(DRY_RUN, locked))
              .map(written -> kept(cluster, next, written));
      if (tried.isEmpty()) {
        return Optional.empty();
      }
      keptFields.addAll(fields);
    }
    return api.unlessOvertaken(what, () -> status.patch(JsonPatch.CONTEXT, locked))
        .map(written -> kept(cluster, next, written));
  }

  private static void addFields(String path, @Nullable Object json, Set<String> fields) {
    if (json instanceof Map<?, ?> object) {
      object.forEach((name, value) -> addFields(path + "/" + name, value, fields));
    } else if (json instanceof List<?> list) {
      list.forEach(value -> addFields(path, value, fields));
    } else {
      fields.add(path);
    }
  }

  /** The API server silently drops what its schema does not know. */
  private static Versioned kept(
      ClusterRef cluster, RecoveryRecord next, GenericKubernetesResource written) {
    String why = "another record came back";
    try {
      Versioned kept = understood(written);
      if (kept.record().equals(next)) {
        return kept;
      }
    } catch (UnreadableStatusException e) {
      why = e.getMessage();
    }
    throw new RecordNotKept(
        "write status.recovery of EtcdCluster " + cluster,
        "the API server did not keep all of it (%s). Apply the CustomResourceDefinition of this release of the operator"
            .formatted(why));
  }

  private static Versioned understood(GenericKubernetesResource resource) {
    String version = resource.getMetadata().getResourceVersion();
    return new Versioned(
        RecoveryStatusMapper.toRecord(RecoveryStatusJson.read(resource.get("status", "recovery"))),
        resource.get("status") == null ? version + WITHOUT_STATUS : version);
  }
}
