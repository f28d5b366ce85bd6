package dev.requorum.e2e.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.TestUser;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Talks HTTP to members in the local world. Over TLS it verifies their names. */
public final class EtcdHttpClient {
  /** Longer than etcd itself waits for a write that got lost with its leader (7 s). */
  private static final Duration LIMIT = Duration.ofSeconds(8);

  private final String scheme;
  private final HttpClient http;

  private EtcdHttpClient(String scheme, HttpClient.Builder http) {
    this.scheme = scheme;
    this.http =
        http.version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(1)).build();
  }

  public static EtcdHttpClient inPlainText() {
    return new EtcdHttpClient("http", HttpClient.newBuilder());
  }

  /** With the certificate that the cluster has for its clients. */
  public static EtcdHttpClient of(TestCluster cluster) {
    return of(cluster, Optional.of(cluster.certificate("client").require()));
  }

  private static EtcdHttpClient of(TestCluster cluster, Optional<Secret> identity) {
    SslContextBuilder tls = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
    tls.trustManager(file(cluster.certificate("client").require(), "ca.crt"));
    identity.ifPresent(secret -> tls.keyManager(file(secret, "tls.crt"), file(secret, "tls.key")));
    try {
      return new EtcdHttpClient(
          "https", HttpClient.newBuilder().sslContext(((JdkSslContext) tls.build()).context()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Asserts that both ports serve the cluster's clients, and refuse the certificates of another.
   */
  public static void assertServesOnlyItsClients(TestCluster cluster, TestCluster other) {
    TestMember member = cluster.member(0);
    of(cluster).put(member, "hello", "world");
    assertThat(of(cluster).peers(member)).contains(cluster.member(2).name());
    for (EtcdHttpClient stranger :
        List.of(
            of(cluster, Optional.empty()),
            of(cluster, Optional.of(other.certificate("client").require())),
            of(cluster, Optional.of(other.certificate("peer").require())))) {
      assertThatThrownBy(() -> stranger.put(member, "hello", "stranger"))
          .hasCauseInstanceOf(IOException.class);
      assertThatThrownBy(() -> stranger.peers(member)).hasCauseInstanceOf(IOException.class);
    }
    assertThat(cluster.member(2).read("hello")).containsValue("world");
  }

  /** Asserts that the user can log in at the HTTP gateway, and that nobody can do without that. */
  public void assertGatewayNeedsLogin(TestUser user) {
    TestMember member = user.cluster().member(0);
    String login =
        Serialization.asJson(
            Map.of("name", user.files().get("username"), "password", user.files().get("password")));
    assertThat(
            send(
                request(member, ":2379/v3/auth/authenticate")
                    .POST(HttpRequest.BodyPublishers.ofString(login))))
        .contains("token");
    assertThatThrownBy(() -> put(member, user.name() + "/key", "without a login"))
        .hasMessageFindingMatch("user name is empty|permission denied");
  }

  /** With the certificate in the Secret of this user, if that has one. */
  public static EtcdHttpClient of(TestUser user) {
    return of(
        user.cluster(),
        Optional.of(user.secret().require()).filter(any -> user.files().containsKey("tls.crt")));
  }

  /** Asserts that the peer port serves the cluster's own certificate, but not this client. */
  public void assertRefusedAtPeerPort(TestMember member) {
    assertThat(of(member.cluster()).peers(member)).contains(member.name());
    assertThatThrownBy(() -> peers(member)).hasCauseInstanceOf(IOException.class);
  }

  private static InputStream file(Secret secret, String key) {
    return new ByteArrayInputStream(Base64.getDecoder().decode(secret.getData().get(key)));
  }

  /** Throws {@link UncheckedIOException} unless the write is acknowledged. */
  public void put(TestMember member, String key, String value) {
    var fields =
        Map.of(
            "key",
            key.getBytes(StandardCharsets.UTF_8),
            "value",
            value.getBytes(StandardCharsets.UTF_8));
    var body = HttpRequest.BodyPublishers.ofString(Serialization.asJson(fields));
    send(request(member, ":2379/v3/kv/put").POST(body));
  }

  /** Makes the database large. */
  public void putMebibytes(TestMember member, int mebibytes) {
    for (int i = 0; i < mebibytes; i++) {
      put(member, "ballast/" + i, "x".repeat(1 << 20));
    }
  }

  private String peers(TestMember member) {
    return send(request(member, ":2380/members"));
  }

  private HttpRequest.Builder request(TestMember member, String portAndPath) {
    return HttpRequest.newBuilder(URI.create(scheme + "://" + member.host() + portAndPath));
  }

  private String send(HttpRequest.Builder request) {
    try {
      var answer = http.send(request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IOException(answer.statusCode() + " " + answer.body());
      }
      return answer.body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
