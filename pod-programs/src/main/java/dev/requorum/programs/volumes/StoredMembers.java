package dev.requorum.programs.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.BoltFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The member list in etcd's database: the bucket {@code members} has each member as JSON. */
final class StoredMembers {

  private static final ObjectMapper JSON = new ObjectMapper();

  private StoredMembers() {}

  /**
   * Returns all members.
   *
   * @throws IOException if the file cannot be read or is no such database
   */
  static List<Member> read(Path database) throws IOException {
    List<Member> members = new ArrayList<>();
    try (BoltFile file = BoltFile.open(database)) {
      file.forEach(
          "members",
          (id, member) ->
              members.add(
                  member(
                      MemberId.parse(UTF_8.decode(id).toString()),
                      JSON.readTree(UTF_8.decode(member).toString()))));
    } catch (IllegalArgumentException e) {
      throw new IOException("it is not a database of etcd: " + e.getMessage(), e);
    }
    return members;
  }

  private static Member member(MemberId id, JsonNode stored) {
    List<URI> urls = new ArrayList<>();
    stored.path("peerURLs").forEach(url -> urls.add(URI.create(url.asText())));
    return new Member(id, stored.path("name").asText(), urls, stored.path("isLearner").asBoolean());
  }
}
