package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Streams;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.BoltFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The members and the version of the cluster, as a database has them. */
final class StoredCluster {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final String HOST = "([^\\x00-\\x20\\x7f/?#%\\\\^`{|}\\[\\]:]*|\\[[^\\]]+\\])";
  private static final Pattern PEER_URL =
      Pattern.compile(
          "(?i)(https?://([^/]*@)?"
              + HOST
              + ":\\d*([?#].*)?|unixs?:(//"
              + HOST
              + "(:\\d*)?)?(/.*)?)");
  private static final String WRONG_LIST = "its list of members is wrong";

  private final List<MemberId> members = new ArrayList<>();
  private final List<MemberId> voters = new ArrayList<>();
  private Optional<String> version = Optional.empty();
  private Optional<String> fault = Optional.empty();

  private StoredCluster() {}

  static StoredCluster read(BoltFile file) throws IOException {
    StoredCluster cluster = new StoredCluster();
    file.forEach("members", (id, member) -> cluster.member(Membership.id(text(id)), json(member)));
    file.forEach(
        "members_removed",
        (id, any) -> cluster.expect(Membership.id(text(id)).isPresent(), WRONG_LIST));
    file.forEach("cluster", (name, value) -> cluster.setting(text(name), value));
    return cluster;
  }

  private void member(Optional<Long> id, JsonNode member) {
    JsonNode urls = member.path("peerurls");
    JsonNode ownId = member.path("id");
    expect(
        id.isPresent()
            && (ownId.isMissingNode() || ownId.toString().equals(Long.toUnsignedString(id.get())))
            && !urls.isEmpty()
            && Streams.stream(urls).allMatch(url -> PEER_URL.matcher(url.asText()).matches()),
        WRONG_LIST);
    id.map(MemberId::new).ifPresent(members::add);
    id.map(MemberId::new)
        .filter(any -> !member.path("islearner").asBoolean())
        .ifPresent(voters::add);
  }

  private void setting(String name, ByteBuffer value) {
    if (name.equals("clusterVersion")) {
      version = Optional.of(text(value));
      expect(version.get().matches("\\d+\\.\\d+\\.\\d+"), "its version of the cluster is wrong");
    } else if (name.equals("downgrade")) {
      expect(json(value).isObject(), "its state of the downgrade is wrong");
    }
  }

  private void expect(boolean isRight, String otherwise) {
    fault = fault.or(() -> Optional.of(otherwise).filter(any -> !isRight));
  }

  /** With the names in lower case, because etcd ignores their case. */
  private static JsonNode json(ByteBuffer value) {
    try {
      JsonNode stored = JSON.readTree(text(value));
      ObjectNode lower = JSON.createObjectNode();
      stored
          .properties()
          .forEach(one -> lower.set(one.getKey().toLowerCase(Locale.ROOT), one.getValue()));
      return stored.isObject() ? lower : MissingNode.getInstance();
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  private static String text(ByteBuffer bytes) {
    return UTF_8.decode(bytes.duplicate()).toString();
  }

  List<MemberId> members() {
    return members;
  }

  List<MemberId> voters() {
    return voters;
  }

  Optional<String> version() {
    return version;
  }

  /** What etcd cannot parse. From 3.6 on it does so at each start, before that in some releases. */
  Optional<String> fault() {
    return fault;
  }
}
