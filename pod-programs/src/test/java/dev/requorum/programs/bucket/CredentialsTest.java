package dev.requorum.programs.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.Destination.MountedSecret;
import dev.requorum.programs.pod.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No bucket is opened here. */
@DisplayName("The credentials of a pod")
class CredentialsTest {

  private static final Map<String, String> WEB_IDENTITY =
      Map.of("AWS_ROLE_ARN", "role", "AWS_WEB_IDENTITY_TOKEN_FILE", "/token");

  @TempDir Path mount;

  @Test
  @DisplayName("are the keys of its Secret without line breaks, whatever else the pod has")
  void keys() throws IOException {
    key("AWS_ACCESS_KEY_ID", "id\n");
    key("AWS_SECRET_ACCESS_KEY", " secret\r\n");
    key("AWS_SESSION_TOKEN", "session\n");

    assertThat(new Credentials(WEB_IDENTITY).addTo(withSecret("s3")).options())
        .isEqualTo(
            Map.of(
                "access_key_id", "id", "secret_access_key", "secret", "session_token", "session"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "s3, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
    "gcs, credentials.json",
    "azblob, AZBLOB_ACCOUNT_KEY"
  })
  @DisplayName("are refused if the Secret has other keys, although the pod has another identity")
  void otherKeys(String service, String needed) throws IOException {
    Files.createDirectory(mount.resolve("..data"));
    key("accessKey", "id");
    key("secretKey", "secret");

    assertThatThrownBy(() -> new Credentials(WEB_IDENTITY).addTo(withSecret(service)))
        .hasMessage("Secret keys needs %s, but has accessKey, secretKey", needed);
  }

  @Test
  @DisplayName("are refused if a key is empty")
  void emptyKey() throws IOException {
    key("AZBLOB_ACCOUNT_KEY", "\n");

    assertThatThrownBy(() -> new Credentials(Map.of()).addTo(withSecret("azblob")))
        .hasMessage("Secret keys needs AZBLOB_ACCOUNT_KEY, but has an empty AZBLOB_ACCOUNT_KEY");
  }

  @Test
  @DisplayName("are refused if a value of a service principal ends in a line break")
  void servicePrincipal() throws IOException {
    key("AZURE_TENANT_ID", "tenant");
    key("AZURE_CLIENT_ID", "client");
    key("AZURE_CLIENT_SECRET", "password\n");

    assertThatThrownBy(() -> new Credentials(Map.of()).addTo(withSecret("azblob")))
        .hasMessageStartingWith(
            "AZURE_CLIENT_SECRET in Secret keys begins or ends with a line break");
  }

  @Test
  @DisplayName("are called the identity of the node if Azure has given its ServiceAccount none")
  void identityOfNode() {
    Destination container = withServiceAccount("azblob");
    Destination ofNode =
        container.withIdentity(
            "the managed identity of the node, since ServiceAccount backups has no workload identity");

    assertThat(new Credentials(workloadIdentity("client")).addTo(container)).isEqualTo(container);
    assertThat(new Credentials(workloadIdentity("")).addTo(container)).isEqualTo(ofNode);
    assertThat(new Credentials(Map.of()).addTo(container)).isEqualTo(ofNode);
  }

  private static Map<String, String> workloadIdentity(String client) {
    return Map.of(
        "AZURE_TENANT_ID", "t", "AZURE_CLIENT_ID", client, "AZURE_FEDERATED_TOKEN_FILE", "/t");
  }

  @Test
  @DisplayName("are called the role of the node if Amazon has given its ServiceAccount none")
  void roleOfNode() {
    Destination bucket = withServiceAccount("s3");

    assertThat(new Credentials(WEB_IDENTITY).addTo(bucket)).isEqualTo(bucket);
    assertThat(new Credentials(Map.of()).addTo(bucket).identity())
        .isEqualTo("the role of the node, since ServiceAccount backups has none");
  }

  @Test
  @DisplayName("are refused if the agent of EKS Pod Identity refuses, and the node is not asked")
  void refusedByAgent() throws IOException {
    HttpServer agent = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    agent.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(400, 0);
          exchange.getResponseBody().write("no association\n".getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    agent.start();
    Map<String, String> injected =
        Map.of(
            "AWS_CONTAINER_CREDENTIALS_FULL_URI",
            "http://127.0.0.1:" + agent.getAddress().getPort(),
            "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
            key("token", "token-of-the-pod").toString());
    try {
      assertThatThrownBy(() -> new Credentials(injected).addTo(withServiceAccount("s3")))
          .hasMessage(
              "the agent of EKS Pod Identity gave no keys for its identity: HTTP status 400 no association");
    } finally {
      agent.stop(0);
    }
  }

  @Test
  @DisplayName("stay in its environment if its command was written by the release before")
  void formerCommand() throws IOException {
    String json =
        """
        {"name":"container b","identity":"the key in Secret keys","service":"azblob","options":{"container":"b"}}""";
    Destination former = Json.read(json, Destination.class);

    assertThat(new Credentials(Map.of()).addTo(former).options()).containsOnlyKeys("container");
  }

  private Path key(String name, String value) throws IOException {
    return Files.writeString(mount.resolve(name), value);
  }

  private Destination withSecret(String service) {
    var secret = Optional.of(new MountedSecret("keys", mount.toString()));
    return new Destination("bucket b", "its key", service, Map.of(), secret, Optional.empty());
  }

  private static Destination withServiceAccount(String service) {
    return new Destination(
        "bucket b", "its identity", service, Map.of(), Optional.empty(), Optional.of("backups"));
  }
}
