package dev.requorum.e2e.scenario.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.Unchecked;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.grpc.StatusRuntimeException;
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
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tries each port of a cluster's first member with one credential, and says how far it gets. Its
 * own keys begin with {@code shop/}.
 */
record Visitor(TestCluster cluster, Map<String, String> files) {
  private static final String REFUSED = "refused";
  private static final String OWN = "shop/key";
  private static final String OTHER = "other/key";

  /** The cells for gRPC, the HTTP gateway, the peer port and the metrics. */
  List<String> visit() {
    Credentials credentials = new Credentials(cluster);
    boolean tls = credentials.hasTls();
    String host = (tls ? "https://" : "http://") + cluster.member(0).host();
    HttpClient http = http(credentials.completed(files));
    return List.of(
        grpc(credentials.client(files)),
        gateway(http, host + ":2379/v3/"),
        isOpen(http, host + ":2380/members"),
        isOpen(
            http, "http://" + cluster.member(0).host() + (tls ? ":2381" : ":2379") + "/metrics"));
  }

  private static String grpc(UserClient client) {
    if (succeeds(() -> client.get(OTHER))) {
      return "**all keys**";
    }
    if (succeeds(() -> client.get(OWN))) {
      return "its keys";
    }
    return succeeds(() -> client.grant(Duration.ofSeconds(5))) ? "no keys" : REFUSED;
  }

  private static boolean succeeds(Supplier<Object> call) {
    try {
      return call.get() != null;
    } catch (StatusRuntimeException refused) {
      return false;
    }
  }

  /** It sends no header Accept, which would keep etcd from taking the request for its own. */
  private String gateway(HttpClient http, String url) {
    Optional<String> token = Optional.ofNullable(files.get("token"));
    if (files.containsKey("password")) {
      var login = Map.of("name", files.get("username"), "password", files.get("password"));
      token =
          send(http, post(url + "auth/authenticate", login))
              .map(
                  answer -> Serialization.unmarshal(answer, JsonNode.class).path("token").asText());
    }
    for (String key : List.of(OTHER, OWN)) {
      HttpRequest.Builder range = post(url + "kv/range", Map.of("key", key.getBytes(UTF_8)));
      token.ifPresent(text -> range.header("Authorization", text));
      if (send(http, range).isPresent()) {
        return key.equals(OTHER) ? "**all keys**" : "its keys";
      }
    }
    return REFUSED;
  }

  private static String isOpen(HttpClient http, String url) {
    return send(http, HttpRequest.newBuilder(URI.create(url))).isPresent() ? "open" : REFUSED;
  }

  private static HttpRequest.Builder post(String url, Map<String, ?> body) {
    return HttpRequest.newBuilder(URI.create(url))
        .POST(HttpRequest.BodyPublishers.ofString(Serialization.asJson(body)));
  }

  /** Empty if it is refused. No answer in time is no refusal, and fails the test. */
  private static Optional<String> send(HttpClient http, HttpRequest.Builder request) {
    try {
      var answer =
          http.send(
              request.timeout(Duration.ofSeconds(30)).build(),
              HttpResponse.BodyHandlers.ofString());
      return Optional.of(answer.body()).filter(any -> answer.statusCode() == 200);
    } catch (HttpTimeoutException e) {
      throw new UncheckedIOException(e);
    } catch (IOException refused) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static HttpClient http(Map<String, String> all) {
    HttpClient.Builder http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if (all.containsKey("ca.crt")) {
      Function<String, InputStream> file =
          name -> new ByteArrayInputStream(all.get(name).getBytes(UTF_8));
      SslContextBuilder tls =
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.JDK)
              .keyStoreType("JKS")
              .trustManager(file.apply("ca.crt"));
      if (all.containsKey("tls.crt")) {
        tls.keyManager(file.apply("tls.crt"), file.apply("tls.key"));
      }
      http.sslContext(((JdkSslContext) Unchecked.call(tls::build)).context());
    }
    return http.build();
  }
}
