package dev.requorum.programs.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads etcd's database without etcd. It is a file of <a
 * href="https://github.com/etcd-io/bbolt">bbolt</a>: buckets of keys, each a tree of pages.
 *
 * <p>Methods throw {@link EOFException} if the file is cut off, and another {@link IOException} if
 * it is damaged or no such database.
 */
public final class BoltFile implements Closeable {

  private static final int HEADER = 16;
  private static final int ELEMENT = 16;
  private static final int BRANCH = 1;
  private static final int LEAF = 2;
  private static final int META_BYTES = 64;
  private static final int MAGIC = 0xED0CDAED;

  /** Receives the entries of a bucket. */
  public interface Entries {
    void accept(ByteBuffer key, ByteBuffer value) throws IOException;
  }

  private interface Leaves {
    void accept(long number) throws IOException;
  }

  private final FileChannel file;
  private final Map<String, ByteBuffer> buckets = new HashMap<>();
  private final int pageSize;
  private final long pages;

  private BoltFile(FileChannel file) throws IOException {
    this.file = file;
    ByteBuffer first = read(HEADER, META_BYTES);
    pageSize = first.getInt(8);
    if (first.getInt(0) != MAGIC || pageSize < HEADER + META_BYTES) {
      throw new IOException("it is not a database of etcd");
    }
    // The last transaction. A write that was cut off is not among them.
    ByteBuffer meta =
        Stream.of(first, read((long) pageSize + HEADER, META_BYTES))
            .filter(BoltFile::isValid)
            .max(Comparator.comparing(one -> one.getLong(48)))
            .orElseThrow(() -> new IOException("both of its first pages are invalid"));
    pages = meta.getLong(40);
    read(pages * pageSize - 1, 1);
    walk(meta.getLong(16), leaf -> entries(page(leaf), (key, one) -> buckets.put(text(key), one)));
  }

  /** Opens a file that nobody writes to. */
  public static BoltFile open(Path database) throws IOException {
    FileChannel file = FileChannel.open(database);
    try {
      return new BoltFile(file);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** Whether a file that begins with these bytes is such a database. */
  public static boolean matches(byte[] start) {
    return start.length >= HEADER + Integer.BYTES
        && ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN).getInt(HEADER) == MAGIC;
  }

  /** The least size of a database that begins with these bytes; 0 if they do not say. */
  public static long leastSize(byte[] start) {
    ByteBuffer meta = ByteBuffer.wrap(Arrays.copyOfRange(start, HEADER, HEADER + META_BYTES));
    meta.order(ByteOrder.LITTLE_ENDIAN);
    return isValid(meta) ? meta.getLong(40) * meta.getInt(8) : 0;
  }

  public Set<String> buckets() {
    return buckets.keySet();
  }

  /** Reads a bucket in the order of its keys. One that is missing has no entries. */
  public void forEach(String name, Entries entries) throws IOException {
    ByteBuffer bucket = buckets.get(name);
    if (bucket == null) {
      return;
    }
    if (root(bucket) == 0) { // a small bucket follows its own header
      entries(part(bucket, HEADER, bucket.limit() - HEADER), entries);
    } else {
      walk(root(bucket), leaf -> entries(page(leaf), entries));
    }
  }

  /** Checks the header of each page in use. It cannot notice a changed key or value. */
  public void checkPages() throws IOException {
    for (ByteBuffer bucket : buckets.values()) {
      if (root(bucket) != 0) {
        walk(root(bucket), leaf -> {});
      }
    }
  }

  private static long root(ByteBuffer bucket) throws IOException {
    return part(bucket, 0, HEADER).getLong(0);
  }

  /** A meta page ends with its FNV-1a. */
  private static boolean isValid(ByteBuffer meta) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < 56; i++) {
      hash = (hash ^ (meta.get(i) & 0xff)) * 0x100000001b3L;
    }
    return meta.getInt(0) == MAGIC && meta.getLong(56) == hash;
  }

  private void walk(long root, Leaves leaves) throws IOException {
    walk(root, new BitSet(), leaves);
  }

  private void walk(long number, BitSet seen, Leaves leaves) throws IOException {
    ByteBuffer header = header(number);
    if (seen.get((int) number)) {
      throw new IOException("page %d is used twice".formatted(number));
    }
    seen.set((int) number);
    if (header.getShort(8) == LEAF) {
      leaves.accept(number);
      return;
    }
    ByteBuffer branch = page(number);
    for (int i = 0; i < count(branch); i++) {
      walk(part(branch, HEADER + i * ELEMENT, ELEMENT).getLong(8), seen, leaves);
    }
  }

  private ByteBuffer header(long number) throws IOException {
    if (number > 0 && number < pages) {
      ByteBuffer header = read(number * pageSize, HEADER);
      boolean ofTree = header.getShort(8) == BRANCH || header.getShort(8) == LEAF;
      long last = number + Integer.toUnsignedLong(header.getInt(12));
      if (header.getLong(0) == number && ofTree && last < pages) {
        return header;
      }
    }
    throw new IOException("page %d is invalid".formatted(number));
  }

  /** With the pages into which it overflows. */
  private ByteBuffer page(long number) throws IOException {
    return read(number * pageSize, Math.multiplyExact(pageSize, header(number).getInt(12) + 1));
  }

  private static void entries(ByteBuffer leaf, Entries entries) throws IOException {
    for (int i = 0; i < count(leaf); i++) {
      int start = HEADER + i * ELEMENT;
      ByteBuffer element = part(leaf, start, ELEMENT);
      int key = start + element.getInt(4);
      int size = element.getInt(8);
      entries.accept(part(leaf, key, size), part(leaf, key + size, element.getInt(12)));
    }
  }

  private static int count(ByteBuffer page) throws IOException {
    return Short.toUnsignedInt(part(page, 0, HEADER).getShort(10));
  }

  private static String text(ByteBuffer bytes) {
    return UTF_8.decode(bytes).toString();
  }

  private static ByteBuffer part(ByteBuffer bytes, int start, int length) throws IOException {
    if (start < 0 || length < 0 || length > bytes.limit() - start) {
      throw new IOException("an entry lies outside of its page");
    }
    return bytes.slice(start, length).order(ByteOrder.LITTLE_ENDIAN);
  }

  private ByteBuffer read(long start, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    while (bytes.hasRemaining()) {
      if (file.read(bytes, start + bytes.position()) < 0) {
        throw new EOFException("it ends too early");
      }
    }
    return bytes.flip();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
