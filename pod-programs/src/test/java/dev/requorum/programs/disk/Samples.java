package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import dev.requorum.fabric8.controlplane.Binaries;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Data directories that real members left behind: {@code scripts/disk-samples} wrote them. Each is
 * of the leader of two members, which was killed while its log had writes that the other one had
 * not confirmed.
 */
final class Samples {
  static final List<String> VERSIONS = List.of("3.5.36", "3.6.16", "3.7.5");

  /** Of its database. Each of the writes in its log adds one. */
  static final long REVISION = 61;

  static final long UNCONFIRMED_WRITES = 3;

  private Samples() {}

  /** The versions that tests with a real etcd run on: {@code ETCD_VERSIONS}, or the usual two. */
  static List<String> installed() {
    return List.of(System.getenv().getOrDefault("ETCD_VERSIONS", "3.6.16 3.5.36").split(" +", -1));
  }

  /** Restores a database into a new data directory, as a rebuild does. */
  static void restore(String version, Path database, Path directory) throws IOException {
    String name = directory.getFileName().toString();
    Process etcdutl =
        new ProcessBuilder(
                Binaries.path("etcdutl-" + version).toString(),
                "snapshot",
                "restore",
                database.toString(),
                "--skip-hash-check",
                "--bump-revision=1000",
                "--mark-compacted",
                "--data-dir=" + directory,
                "--name=" + name,
                "--initial-cluster=" + name + "=" + EtcdProcess.peerUrl(name),
                "--initial-advertise-peer-urls=" + EtcdProcess.peerUrl(name))
            .redirectErrorStream(true)
            .start();
    String said = new String(etcdutl.getInputStream().readAllBytes(), UTF_8);
    assertThat(etcdutl.onExit().join().exitValue()).as(said).isZero();
  }

  /** Begins the next file of the WAL, as etcd does after 64 MB. */
  static void beginNextWalFile(Path directory) throws IOException {
    List<Path> files = Wal.files(directory.resolve("member"));
    Map<Long, byte[]> last = new HashMap<>();
    WalRecords.End end =
        WalRecords.read(
            files,
            (type, data) -> {
              last.put(type, new byte[data.remaining()]);
              data.get(last.get(type));
            });
    cut(end.file(), end.offset());
    long sequence = Long.parseLong(end.file().getFileName().toString().substring(0, 16), 16);
    long index = Wal.read(directory.resolve("member")).orElseThrow().last().index();
    Path next = end.file().resolveSibling("%016x-%016x.wal".formatted(sequence + 1, index + 1));
    end = new WalRecords.End(next, 0, end.checksum());
    for (long type : List.of(WalRecords.CHECKSUM, WalRecords.IDS, WalRecords.HARD_STATE)) {
      end = WalRecords.append(end, type, List.of(last.getOrDefault(type, new byte[0])));
    }
  }

  /** Unpacks one into this directory, and returns that. */
  static Path of(String version, Path directory) throws IOException {
    try (var archive =
        new TarArchiveInputStream(
            new GZIPInputStream(Samples.class.getResourceAsStream(version + ".tar.gz")))) {
      for (var entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
        if (!entry.isDirectory()) {
          Path file = directory.resolve(entry.getName());
          MoreFiles.createParentDirectories(file);
          Files.copy(archive, file);
        }
      }
    }
    return directory;
  }

  static Path database(Path directory) {
    return directory.resolve("member/snap/db");
  }

  static Path wal(Path directory) throws IOException {
    return Iterables.getLast(Wal.files(directory.resolve("member")));
  }

  static WalRecords.End end(Path directory) throws IOException {
    return WalRecords.read(Wal.files(directory.resolve("member")), (type, data) -> {});
  }

  static void overwrite(Path file, long offset, byte[] bytes) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(offset);
      open.write(bytes);
    }
  }

  static void cut(Path file, long length) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.setLength(length);
    }
  }
}
