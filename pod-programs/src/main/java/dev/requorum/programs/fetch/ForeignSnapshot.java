package dev.requorum.programs.fetch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.packing.Unpacking;
import dev.requorum.programs.pod.BackupFailure;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Turns a file that another tool left into a snapshot that etcdutl can restore. The file is a
 * snapshot or a copy of a member's database, which may be {@linkplain Unpacking packed}, also
 * beside other files. Of all else, a {@link BackupFailure} says in one sentence what it is.
 */
final class ForeignSnapshot {

  /** A database is a multiple of this. A snapshot has a SHA-256 after that. */
  private static final int DATABASE_UNIT = 512;

  private static final int HASH_BYTES = 32;
  private static final String CUT_OFF = "is cut off: its end is missing";

  private final String file;
  private final Path snapshot;
  private final Optional<ClaimRoom> room;
  private Optional<String> found = Optional.empty();
  private long unpacked;

  /**
   * @param file what messages call it
   * @param snapshot where to put the result
   */
  ForeignSnapshot(String file, Path snapshot, Optional<ClaimRoom> room) {
    this.file = file;
    this.snapshot = snapshot;
    this.room = room;
  }

  void from(InputStream stored) throws IOException {
    try (OutputStream out = Files.newOutputStream(snapshot)) {
      unpack(stored, out);
    }
    checkDatabase();
    checkOrAddHash();
  }

  private void unpack(InputStream stored, OutputStream out) {
    try {
      new Unpacking((entry, start, content) -> take(entry, start, content, out)).read(stored);
    } catch (IOException | IllegalArgumentException e) {
      // tar and zstd have no exception of their own for that
      boolean ended =
          e instanceof EOFException || String.valueOf(e.getMessage()).contains("Truncated");
      throw unusable(ended ? CUT_OFF : "is damaged and cannot be unpacked: " + e.getMessage());
    }
    if (found.isEmpty()) {
      throw unusable("is an archive without a snapshot of etcd");
    }
  }

  private void take(String entry, byte[] start, InputStream content, OutputStream out)
      throws IOException {
    if (!BoltFile.matches(start)) {
      if (entry.isEmpty()) {
        throw unusable(whatElse(start));
      }
      copy(content, OutputStream.nullOutputStream());
      return;
    }
    if (found.isPresent()) {
      throw unusable("has more than one snapshot: %s and %s".formatted(found.get(), entry));
    }
    found = Optional.of(entry);
    BackupFailure.requireRoom(room, file, BoltFile.leastSize(start));
    copy(content, out);
  }

  private static String whatElse(byte[] start) {
    if (start.length == 0) {
      return "is empty";
    }
    String text = new String(start, ISO_8859_1);
    // as text, or inside of another packing
    return text.startsWith("age-encryption.org/") || text.startsWith("-----BEGIN AGE ")
        ? "is encrypted with age, and has to be decrypted first"
        : "is no snapshot of etcd, neither plain nor packed with gzip, zstd, zip or tar";
  }

  /** An {@link IOException} is one of the content. */
  private void copy(InputStream content, OutputStream out) throws IOException {
    byte[] piece = new byte[1 << 16];
    for (int length = content.read(piece); length >= 0; length = content.read(piece)) {
      unpacked += length;
      BackupFailure.requireRoom(room, file, unpacked);
      try {
        out.write(piece, 0, length);
      } catch (IOException e) {
        String why = "%s cannot be unpacked into %s: %s";
        throw new BackupFailure(why.formatted(file, snapshot.getParent(), e.getMessage()), e);
      }
    }
  }

  /** etcdutl crashes on a broken tree, and makes an empty cluster of another program's database. */
  private void checkDatabase() {
    try (BoltFile database = BoltFile.open(snapshot)) {
      if (!database.buckets().containsAll(Set.of("key", "meta"))) {
        throw unusable("is no snapshot of etcd, but the database of another program");
      }
      database.checkPages();
    } catch (EOFException e) {
      throw unusable(CUT_OFF);
    } catch (IOException e) {
      throw unusable("is damaged: " + e.getMessage());
    }
  }

  /** etcdutl demands the hash, and a copied database has none. */
  private void checkOrAddHash() throws IOException {
    ByteSource bytes = MoreFiles.asByteSource(snapshot);
    long extra = bytes.size() % DATABASE_UNIT;
    long end = bytes.size() - extra;
    byte[] hash = bytes.slice(0, end).hash(Hashing.sha256()).asBytes();
    if (extra == 0) {
      Files.write(snapshot, hash, StandardOpenOption.APPEND);
    } else if (extra < HASH_BYTES) {
      throw unusable(CUT_OFF);
    } else if (!Arrays.equals(hash, bytes.slice(end, extra).read())) {
      throw unusable("is damaged: it does not end with the SHA-256 of its content");
    }
  }

  private BackupFailure unusable(String what) {
    return new BackupFailure(TaskCommands.DAMAGED, file + " " + what);
  }
}
