package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.DamagedFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a member's database says of itself.
 *
 * @param needsSnapshotFiles whether it is of an etcd before 3.7
 */
record StoredDatabase(DiskContent.Database content, boolean needsSnapshotFiles) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern KNOWN_VERSION = Pattern.compile("3\\.([567])\\.\\d+");
  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");
  private static final int REVISION_BYTES = 17;

  /**
   * Reads the database in this member's directory; empty if it has none, or has applied nothing.
   *
   * @param thorough whether every entry is looked at. No changed value is noticed even then
   * @throws DamagedFile if it is damaged or cut off
   */
  static Optional<StoredDatabase> read(Path member, boolean thorough) throws IOException {
    Path path = member.resolve("snap/db");
    if (Files.notExists(path) || Files.size(path) == 0) {
      return Optional.empty();
    }
    try (BoltFile file = BoltFile.open(path)) {
      StoredDatabase database = read(file);
      if (thorough) {
        file.checkPages();
        file.forEach("key", (key, value) -> check(key, value));
      }
      return Optional.of(database).filter(found -> found.content.applied().index() > 0);
    } catch (EOFException | JsonProcessingException e) {
      throw new DamagedFile(
          e instanceof EOFException ? "it ends too early" : "its list of members is wrong");
    }
  }

  private static StoredDatabase read(BoltFile file) throws IOException {
    Map<String, ByteBuffer> meta = new HashMap<>();
    file.forEach("meta", (name, value) -> meta.put(UTF_8.decode(name).toString(), value));
    ByteBuffer storedVersion = meta.get("storageVersion");
    String version = storedVersion == null ? "3.5.0" : UTF_8.decode(storedVersion).toString();
    if (!KNOWN_VERSION.matcher(version).matches()) {
      throw new NotUnderstood(
          "the database is of etcd "
              + (VERSION.matcher(version).matches() ? version : "in an unknown version"));
    }
    long compacted =
        Math.max(number(meta.get("finishedCompactRev")), number(meta.get("scheduledCompactRev")));
    long revision = Math.max(Math.max(1, compacted), number(file.lastKey("key").orElse(null)));
    LogPosition applied =
        new LogPosition(number(meta.get("term")), number(meta.get("consistent_index")));
    return new StoredDatabase(
        new DiskContent.Database(applied, revision, voters(file)), !version.startsWith("3.7."));
  }

  private static List<MemberId> voters(BoltFile file) throws IOException {
    List<MemberId> voters = new ArrayList<>();
    file.forEach(
        "members",
        (id, stored) -> {
          JsonNode member = JSON.readTree(UTF_8.decode(stored).toString());
          if (!member.path("isLearner").asBoolean()) {
            voters.add(new MemberId(member.path("id").bigIntegerValue().longValue()));
          }
        });
    return voters;
  }

  /** etcd parses each change when it starts. */
  private static void check(ByteBuffer revision, ByteBuffer change) throws DamagedFile {
    if (revision.limit() < REVISION_BYTES || Message.parse(change).isEmpty()) {
      throw new DamagedFile("it has an entry that is no change of a key");
    }
  }

  /** The number at the beginning; 0 if there is no value. */
  private static long number(@Nullable ByteBuffer value) throws DamagedFile {
    if (value != null && value.limit() < Long.BYTES) {
      throw new DamagedFile("it has a number that is too short");
    }
    return value == null ? 0 : value.duplicate().order(ByteOrder.BIG_ENDIAN).getLong(0);
  }
}
