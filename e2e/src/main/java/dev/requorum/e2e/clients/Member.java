package dev.requorum.e2e.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.BaseEncoding;
import dev.requorum.e2e.clients.Answer.Entry;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.WorldException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * One member, which is asked once through etcd's own HTTP gateway. The client libraries of etcd
 * repeat requests, so that one of them may have two effects.
 *
 * @param address of its pod; empty text while it has none
 */
public record Member(TestMember member, Supplier<String> address) {

  /** In the local world. */
  public Member(TestMember member) {
    this(member, () -> member.local().address());
  }

  /** After that a client no longer waits. */
  static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final Duration TO_READ_ALL = Duration.ofSeconds(10);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(PATIENCE).build();

  /** What a member says of itself. It serves if it is a voter that knows a leader. */
  public record Status(String memberId, boolean serves) {}

  /** All that a member has in its own store. */
  public record Store(long revision, Map<String, Entry> entries) {}

  /** Empty if it does not answer in time. */
  public Optional<Status> status() {
    return tryPost("maintenance/status", Map.of(), PATIENCE)
        .map(
            body ->
                new Status(
                    hex(body.path("header").path("member_id")),
                    !hex(body.path("leader")).equals("0") && !body.path("isLearner").asBoolean()));
  }

  /** Confirmed by no other member. Empty if it does not answer in time. */
  public Optional<Store> store() {
    byte[] all = {0};
    return tryPost(
            "kv/range", Map.of("key", all, "range_end", all, "serializable", true), TO_READ_ALL)
        .map(body -> new Store(body.path("header").path("revision").asLong(), entries(body)));
  }

  /** Whether a write was accepted, and answered in time. */
  public boolean put(String key, String value) {
    var pair = Map.of("key", key.getBytes(UTF_8), "value", value.getBytes(UTF_8));
    return tryPost("kv/put", pair, PATIENCE).isPresent();
  }

  /**
   * Carries out a request, linearizably.
   *
   * @return empty if there is no answer in time. It may have had its effect, or have it later
   * @throws ConnectException if it was never sent
   */
  Optional<Answer> ask(Request request) throws ConnectException {
    byte[] key = request.key().getBytes(UTF_8);
    Map<String, ?> get = Map.of("request_range", Map.of("key", key));
    Map<String, ?> wanted = get;
    if (request.value().isPresent()) {
      byte[] value = request.value().get().getBytes(UTF_8);
      wanted = Map.of("request_put", Map.of("key", key, "value", value));
    }
    List<?> conditions =
        request.expected().stream()
            .mapToObj(revision -> Map.of("key", key, "target", "MOD", "mod_revision", revision))
            .toList();
    var txn = Map.of("compare", conditions, "success", List.of(wanted), "failure", List.of(get));
    return post("kv/txn", txn, PATIENCE).map(Member::answer);
  }

  private static Answer answer(JsonNode body) {
    JsonNode header = body.path("header");
    JsonNode response = body.path("responses").path(0);
    return new Answer(
        hex(header.path("cluster_id")),
        hex(header.path("member_id")),
        header.path("revision").asLong(),
        response.has("response_put"),
        entries(response.path("response_range")).values().stream().findFirst());
  }

  private static Map<String, Entry> entries(JsonNode range) {
    Map<String, Entry> entries = new TreeMap<>();
    for (JsonNode kv : range.path("kvs")) {
      String key = text(kv.path("key"));
      entries.put(key, new Entry(key, text(kv.path("value")), kv.path("mod_revision").asLong()));
    }
    return entries;
  }

  private Optional<JsonNode> tryPost(String path, Map<String, ?> question, Duration limit) {
    try {
      return post(path, question, limit);
    } catch (ConnectException notThere) {
      return Optional.empty();
    }
  }

  private Optional<JsonNode> post(String path, Map<String, ?> question, Duration limit)
      throws ConnectException {
    try {
      String host = address.get();
      if (host.isEmpty()) {
        throw new ConnectException(member + " has no address");
      }
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + host + ":2379/v3/" + path))
              .timeout(limit)
              .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(question)))
              .build();
      HttpResponse<byte[]> response = HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray());
      return response.statusCode() == 200
          ? Optional.of(JSON.readTree(response.body()))
          : Optional.empty();
    } catch (ConnectException | HttpConnectTimeoutException | WorldException neverSent) {
      throw new ConnectException(neverSent.getMessage());
    } catch (IOException noAnswer) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static String hex(JsonNode unsigned) {
    return Long.toHexString(Long.parseUnsignedLong(unsigned.asText("0")));
  }

  private static String text(JsonNode base64) {
    return new String(BaseEncoding.base64().decode(base64.asText()), UTF_8);
  }
}
