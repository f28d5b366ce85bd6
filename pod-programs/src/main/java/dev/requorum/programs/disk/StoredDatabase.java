package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.DamagedFile;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member's database says of itself.
 *
 * @param members voters and learners
 * @param version of its format: 3.5.0, 3.6.0 or 3.7.0
 * @param doubt a fault that stops some releases of etcd, or stops etcd only by chance
 */
record StoredDatabase(
    DiskContent.Database content, List<MemberId> members, String version, Optional<String> doubt) {
  private static final Pattern KNOWN_VERSION = Pattern.compile("3\\.([567])\\.\\d+");
  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

  /** Its databases do not name their version. */
  private static final String OLDEST = "3.5.0";

  /** The version of a new cluster, until its leader has heard from each member. */
  private static final String UNDECIDED = "3.0.0";

  /** Reads the database in this member's directory, like {@link #readFile}. */
  static Optional<StoredDatabase> read(Path member, boolean thorough) throws IOException {
    return readFile(member.resolve("snap/db"), thorough);
  }

  /**
   * Reads a database; empty if it is missing, or has applied nothing.
   *
   * @param thorough whether it checks all that etcd checks at its start. No changed value is
   *     noticed even then
   * @throws DamagedFile if it is damaged or cut off
   */
  static Optional<StoredDatabase> readFile(Path path, boolean thorough) throws IOException {
    if (Files.notExists(path) || Files.size(path) == 0) {
      return Optional.empty();
    }
    try (BoltFile file = thorough ? BoltFile.openAsEtcdDoes(path) : BoltFile.open(path)) {
      return Optional.of(read(file, thorough)).filter(found -> found.applied() > 0);
    } catch (EOFException e) {
      throw new DamagedFile("it ends too early");
    }
  }

  private static StoredDatabase read(BoltFile file, boolean thorough) throws IOException {
    Map<String, ByteBuffer> meta = new HashMap<>();
    file.forEach("meta", (name, value) -> meta.put(UTF_8.decode(name).toString(), value));
    String version = version(meta.get("storageVersion"));
    if (thorough) {
      file.checkPages(new StoredEntries()::of);
    }
    StoredCluster cluster = StoredCluster.read(file);
    ByteBuffer finished = meta.get("finishedCompactRev");
    ByteBuffer scheduled = meta.get("scheduledCompactRev");
    Optional<String> fault =
        Stream.of(finished, scheduled).allMatch(one -> one == null || StoredEntries.isRevision(one))
            ? cluster.fault()
            : Optional.of("its revision of the last compaction is wrong");
    if (fault.isPresent() && !(thorough && version.equals(OLDEST))) {
      throw new DamagedFile(fault.get());
    }
    long compacted = Math.max(number(finished), number(scheduled));
    long revision = Math.max(Math.max(1, compacted), number(file.lastKey("key").orElse(null)));
    LogPosition applied =
        new LogPosition(number(meta.get("term")), number(meta.get("consistent_index")));
    return new StoredDatabase(
        new DiskContent.Database(applied, revision, cluster.voters()),
        cluster.members(),
        version,
        fault.or(file::oddity).or(() -> otherVersion(cluster, version)));
  }

  private static String version(@Nullable ByteBuffer stored) throws NotUnderstood {
    String version = stored == null ? OLDEST : UTF_8.decode(stored).toString();
    if (!KNOWN_VERSION.matcher(version).matches()) {
      throw new NotUnderstood(
          "the database is of etcd "
              + (VERSION.matcher(version).matches() ? version : "in an unknown version"));
    }
    return version;
  }

  /** An etcd that is older than one of the two refuses to start. Which one will run is unknown. */
  private static Optional<String> otherVersion(StoredCluster cluster, String version) {
    return cluster
        .version()
        .filter(
            other -> !version.equals(OLDEST) && !other.equals(version) && !other.equals(UNDECIDED))
        .map(other -> "it is of etcd %s, and its cluster of %s".formatted(version, other));
  }

  /** The number at the beginning; 0 if there is no value. */
  private static long number(@Nullable ByteBuffer value) throws DamagedFile {
    if (value != null && value.limit() < Long.BYTES) {
      throw new DamagedFile("it has a number that is too short");
    }
    return value == null ? 0 : value.duplicate().order(ByteOrder.BIG_ENDIAN).getLong(0);
  }

  long applied() {
    return content.applied().index();
  }

  boolean needsSnapshotFiles() {
    return !version.startsWith("3.7.");
  }

  /** Whether etcd takes the members from it. 3.5 takes them from its snapshot file and its WAL. */
  boolean decidesMembers() {
    return !version.equals(OLDEST);
  }
}
