package dev.requorum.fabric8.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** A JSON patch (RFC 6902). Unlike an update, it keeps fields that this client does not know. */
public final class JsonPatch {

  public static final PatchContext CONTEXT = PatchContext.of(PatchType.JSON);

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final ArrayNode operations = MAPPER.createArrayNode();

  /** Adds the field, or replaces it; its parent must be there. */
  public JsonPatch set(String path, Object value) {
    JsonNode copy = MAPPER.valueToTree(value);
    operations.addObject().put("op", "add").put("path", path).set("value", copy);
    return this;
  }

  public boolean isEmpty() {
    return operations.isEmpty();
  }

  /** Returns a patch that fails with a conflict if the object has another resource version. */
  public String lockedTo(String resourceVersion) {
    JsonPatch locked = new JsonPatch().set("/metadata/resourceVersion", resourceVersion);
    locked.operations.addAll(operations);
    return locked.operations.toString();
  }

  public String lockedTo(HasMetadata object) {
    return lockedTo(object.getMetadata().getResourceVersion());
  }

  /** Sends the patch, locked to the version of this object. Returns the patched object. */
  public <T extends HasMetadata> T applyTo(KubernetesClient client, T live) {
    return ApiServer.resource(client, live).patch(CONTEXT, lockedTo(live));
  }
}
