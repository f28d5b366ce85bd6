package dev.requorum.resources.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the status and the Events of an EtcdCluster, but never {@code status.recovery} or {@code
 * status.move}. A request that fails is a {@link PortFailure}.
 */
public record StatusWriter(KubernetesClient client, Announcer events, InstantSource clock) {

  static final ObjectMapper JSON = new ObjectMapper();

  /** Writes what differs from the cluster's status. Does nothing if the cluster was deleted. */
  public void write(EtcdCluster cluster, StatusReport report) {
    JsonNode next = JSON.valueToTree(new NextStatus(cluster, report, clock.instant()).make());
    ObjectNode changes = changes(JSON.valueToTree(cluster.getStatus()), next);
    if (changes.isEmpty()) {
      return;
    }
    try {
      client
          .resource(cluster)
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":" + changes + "}");
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw new PortFailure("write status of EtcdCluster " + cluster.ref(), e);
      }
    }
  }

  /** A JSON merge patch, in which a removed field is null. */
  static ObjectNode changes(JsonNode stored, JsonNode next) {
    ObjectNode changes = JSON.createObjectNode();
    Set<String> fields = new TreeSet<>();
    stored.fieldNames().forEachRemaining(fields::add);
    next.fieldNames().forEachRemaining(fields::add);
    fields.removeIf(
        field ->
            field.equals("recovery")
                || field.equals("move")
                || stored.path(field).equals(next.get(field)));
    for (String field : fields) {
      if (stored.path(field).isObject() && next.get(field) instanceof ObjectNode after) {
        changes.set(field, replacing(stored.get(field), after));
      } else {
        changes.set(field, next.get(field));
      }
    }
    return changes;
  }

  /** All fields of the next object, and a null for each one that is removed, at any depth. */
  private static ObjectNode replacing(JsonNode stored, ObjectNode next) {
    ObjectNode patch = JSON.createObjectNode();
    stored.fieldNames().forEachRemaining(patch::putNull);
    for (var field : next.properties()) {
      JsonNode value = field.getValue();
      patch.set(
          field.getKey(),
          value instanceof ObjectNode inner
              ? replacing(stored.path(field.getKey()), inner)
              : value);
    }
    return patch;
  }

  /** Takes the warnings out of a report, and makes Events of them. */
  public void announce(EtcdCluster cluster, StatusReport report) {
    report.warnings().forEach(one -> warn(cluster, one.key(), one.reason(), one.message()));
    report.warnings().clear();
  }

  /** Says why the manifest is not followed, once for each of its generations. */
  public void announceRefusal(EtcdCluster cluster, Reason reason, String why) {
    long generation = cluster.getMetadata().getGeneration();
    String key = "%s-%d-%x".formatted(reason.word(), generation, why.hashCode());
    warn(cluster, key.toLowerCase(Locale.ROOT), reason, why);
  }

  private void warn(EtcdCluster cluster, String key, Reason reason, String message) {
    events.announce(cluster.ref(), new Announcement(key, true, reason, message, clock.instant()));
  }
}
