package dev.requorum.e2e.world;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.List;

/** The requests that ServiceAccounts made to the API server. */
public final class AuditLog {
  private static final Path FILE = Layout.ROOT.resolve("audit.log");
  private static final String POLICY =
      """
      apiVersion: audit.k8s.io/v1
      kind: Policy
      omitStages: [RequestReceived]
      rules: [{level: Metadata, userGroups: ["system:serviceaccounts"]}]
      """;

  /** A request for a resource such as {@code apps/statefulsets/status} or {@code /pods}. */
  public record Request(String verb, String resource, String name, boolean refused) {}

  private AuditLog() {}

  static String[] flags() {
    Path policy = Layout.write(Layout.ROOT.resolve("audit-policy.yaml"), POLICY);
    return new String[] {"--audit-policy-file=" + policy, "--audit-log-path=" + FILE};
  }

  /** All requests of a ServiceAccount so far. A watch is there once it was answered. */
  public static List<Request> of(String namespace, String serviceAccount) {
    String user =
        "\"username\":\"system:serviceaccount:%s:%s\"".formatted(namespace, serviceAccount);
    return requestsWith(user);
  }

  /** All requests so far of the clients with this User-Agent. */
  public static List<Request> ofAgent(String agent) {
    return requestsWith("\"userAgent\":\"%s\"".formatted(agent));
  }

  private static List<Request> requestsWith(String field) {
    return Layout.read(FILE)
        .lines()
        .filter(line -> line.contains(field))
        .map(line -> Serialization.unmarshal(line, JsonNode.class))
        .filter(event -> event.has("objectRef"))
        .map(AuditLog::request)
        .toList();
  }

  private static Request request(JsonNode event) {
    JsonNode object = event.get("objectRef");
    String resource = object.path("apiGroup").asText() + "/" + object.path("resource").asText();
    return new Request(
        event.path("verb").asText(),
        object.has("subresource") ? resource + "/" + object.get("subresource").asText() : resource,
        object.path("name").asText(),
        event.at("/responseStatus/code").asInt() == 403);
  }
}
