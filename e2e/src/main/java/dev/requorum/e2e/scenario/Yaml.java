package dev.requorum.e2e.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Turns fields in YAML's flow style, such as {@code size: 1, tls: {}}, into JSON. */
public final class Yaml {
  private Yaml() {}

  /** Merges fields into a stored object. A field that is {@code null} is removed. */
  public static void patch(Resource<?> object, String fields) {
    object.patch(PatchContext.of(PatchType.JSON_MERGE), parse(fields).toString());
  }

  static ObjectNode parse(String fields) {
    // A text block is in block style. fabric8 takes a text that begins with a brace for JSON.
    String yaml = fields.endsWith("\n") ? fields : "{" + fields + "}";
    return Serialization.unmarshal("all:\n" + yaml.indent(2), JsonNode.class).withObject("/all");
  }

  /** Does in memory what {@link #patch} does in the API server. */
  static void merge(ObjectNode into, JsonNode fields) {
    for (var field : fields.properties()) {
      if (field.getValue().isNull()) {
        into.remove(field.getKey());
      } else if (into.get(field.getKey()) instanceof ObjectNode nested) {
        merge(nested, field.getValue());
      } else {
        into.set(field.getKey(), field.getValue());
      }
    }
  }
}
