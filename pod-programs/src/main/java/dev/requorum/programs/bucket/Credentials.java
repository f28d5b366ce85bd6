package dev.requorum.programs.bucket;

import dev.requorum.ports.task.Destination;
import dev.requorum.programs.pod.BackupFailure;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Chooses the one identity with which a pod opens a bucket. By itself, OpenDAL takes the first one
 * that it finds, and at last that of the node.
 *
 * @param environment the variables of the process, which the webhooks of clouds add to
 */
record Credentials(Map<String, String> environment) {

  private static final String AGENT = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
  private static final String AGENT_TOKEN = "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE";

  /**
   * The same destination, with the keys among its options if OpenDAL does not fetch them itself.
   *
   * @throws BackupFailure if the pod does not have the identity that the manifest names
   */
  Destination addTo(Destination destination) {
    if (destination.secret().isPresent()) {
      SecretKeys keys = new SecretKeys(destination.secret().get());
      return destination.withOptions(keys.options(destination.service()));
    }
    return destination
        .serviceAccount()
        .map(account -> ofServiceAccount(account, destination))
        .orElse(destination);
  }

  private Destination ofServiceAccount(String account, Destination destination) {
    return switch (destination.service()) {
      case "s3" -> amazon(account, destination);
      case "azblob" -> azure(account, destination);
      default -> destination; // On GKE, the metadata server knows the pod that asks.
    };
  }

  /** In the order of Amazon's own libraries. */
  private Destination amazon(String account, Destination destination) {
    if (has("AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE")) {
      return destination;
    }
    if (has(AGENT, AGENT_TOKEN)) {
      var agent = new PodIdentityAgent(URI.create(value(AGENT)), Path.of(value(AGENT_TOKEN)));
      return destination.withOptions(agent.keys(destination.identity()));
    }
    return destination.withIdentity(
        "the role of the node, since ServiceAccount %s has none".formatted(account));
  }

  private Destination azure(String account, Destination destination) {
    if (has("AZURE_TENANT_ID", "AZURE_CLIENT_ID", "AZURE_FEDERATED_TOKEN_FILE")) {
      return destination;
    }
    return destination.withIdentity(
        "the managed identity of the node, since ServiceAccount %s has no workload identity"
            .formatted(account));
  }

  private boolean has(String... variables) {
    return Stream.of(variables).noneMatch(name -> value(name).isEmpty());
  }

  private String value(String variable) {
    return environment.getOrDefault(variable, "");
  }
}
