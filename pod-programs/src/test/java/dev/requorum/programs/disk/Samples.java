package dev.requorum.programs.disk;

import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
