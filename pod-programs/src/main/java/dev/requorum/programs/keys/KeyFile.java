package dev.requorum.programs.keys;

import dev.requorum.jetcd.StoredKey;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keys in a scratch file, by their positions in it. */
final class KeyFile implements Closeable {
  private static final int HEADER = 2 * Integer.BYTES + 2 * Long.BYTES + 1;

  private final FileChannel file;
  private long size;

  KeyFile(Path scratch) throws IOException {
    file = scratchFile(scratch);
  }

  static FileChannel scratchFile(Path scratch) throws IOException {
    return FileChannel.open(
        Files.createTempFile(scratch, "keys", ""),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  /** The position of the next key. */
  long size() {
    return size;
  }

  void add(StoredKey key) throws IOException {
    ByteBuffer bytes =
        ByteBuffer.allocate(HEADER + key.name().remaining() + key.value().remaining())
            .putInt(key.name().remaining())
            .putInt(key.value().remaining())
            .putLong(key.revision())
            .putLong(key.version())
            .put((byte) (key.leased() ? 1 : 0))
            .put(key.name().duplicate())
            .put(key.value().duplicate())
            .flip();
    while (bytes.hasRemaining()) {
      size += file.write(bytes);
    }
  }

  StoredKey at(long position) throws IOException {
    ByteBuffer header = read(position, HEADER);
    int name = header.getInt();
    int value = header.getInt();
    ByteBuffer both = read(position + HEADER, name + value);
    return new StoredKey(
        both.slice(0, name),
        both.slice(name, value),
        header.getLong(),
        header.getLong(),
        header.get() == 1);
  }

  private ByteBuffer read(long position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (file.read(bytes, position + bytes.position()) < 0) {
        throw new EOFException("a scratch file ends too early");
      }
    }
    return bytes.flip();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
