package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.io.MoreFiles;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * A whole file {@code *.snap}. It has no keys, only the members.
 *
 * @param position as its content says. etcd does not take it from the name
 * @param peerUrls by the ids of the members
 * @param removed the ids of former members
 */
record SnapshotFile(LogPosition position, Map<Long, Set<String>> peerUrls, Set<Long> removed) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int LARGEST = 32 << 20;

  /** Reads the files in the order in which etcd tries them, and skips those that are damaged. */
  static List<SnapshotFile> readAll(Path directory) throws IOException {
    List<Path> files = Files.isDirectory(directory) ? MoreFiles.listFiles(directory) : List.of();
    List<SnapshotFile> whole = new ArrayList<>();
    for (Path file : files.stream().sorted(Comparator.reverseOrder()).toList()) {
      if (file.toString().endsWith(".snap")) {
        content(file).flatMap(SnapshotFile::parse).ifPresent(whole::add);
      }
    }
    return whole;
  }

  /** Empty if a running etcd has just purged it. */
  private static Optional<ByteBuffer> content(Path file) throws IOException {
    try {
      if (Files.size(file) > LARGEST) {
        throw new NotUnderstood("%s has %d bytes".formatted(file.getFileName(), Files.size(file)));
      }
      return Optional.of(ByteBuffer.wrap(Files.readAllBytes(file)));
    } catch (NoSuchFileException purged) {
      return Optional.empty();
    }
  }

  private static Optional<SnapshotFile> parse(ByteBuffer content) {
    return Message.parse(content)
        .filter(SnapshotFile::hasRightChecksum)
        .flatMap(file -> Message.parse(file.bytes(2)))
        .flatMap(
            snapshot ->
                Message.parse(snapshot.bytes(2))
                    .map(about -> new LogPosition(about.number(3), about.number(2)))
                    .map(
                        position ->
                            of(position, json(UTF_8.decode(snapshot.bytes(1)).toString()))));
  }

  private static boolean hasRightChecksum(Message file) {
    CRC32C checksum = new CRC32C();
    checksum.update(file.bytes(2));
    return checksum.getValue() != 0 && (int) checksum.getValue() == (int) file.number(1);
  }

  private static SnapshotFile of(LogPosition position, JsonNode store) {
    JsonNode cluster = store.at("/Root/Children/0/Children");
    Map<Long, Set<String>> peerUrls = new HashMap<>();
    children(cluster.path("members"))
        .forEach(
            (id, member) ->
                peerUrls.put(
                    id,
                    Membership.peerUrls(
                        json(member.at("/Children/raftAttributes/Value").asText()))));
    return new SnapshotFile(
        position, peerUrls, new HashSet<>(children(cluster.path("removed_members")).keySet()));
  }

  private static Map<Long, JsonNode> children(JsonNode parent) {
    Map<Long, JsonNode> byId = new HashMap<>();
    for (Map.Entry<String, JsonNode> child : parent.path("Children").properties()) {
      Membership.id(child.getKey()).ifPresent(id -> byId.put(id, child.getValue()));
    }
    return byId;
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }
}
