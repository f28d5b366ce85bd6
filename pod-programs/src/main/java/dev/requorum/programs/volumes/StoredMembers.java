package dev.requorum.programs.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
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
   * The peer URLs of all members.
   *
   * @throws IOException if the file cannot be read or is no such database
   */
  static List<URI> peerUrls(Path database) throws IOException {
    List<URI> urls = new ArrayList<>();
    try (BoltFile file = BoltFile.open(database)) {
      file.forEach(
          "members",
          (id, member) ->
              JSON.readTree(UTF_8.decode(member).toString())
                  .path("peerURLs")
                  .forEach(url -> urls.add(URI.create(url.asText()))));
    } catch (IllegalArgumentException e) {
      throw new IOException("it is not a database of etcd: " + e.getMessage(), e);
    }
    return urls;
  }
}
