package dev.requorum.programs.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Streams;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads etcd's database without etcd. It is a file of <a
 * href="https://github.com/etcd-io/bbolt">bbolt</a>: buckets of keys, each a tree of pages.
 *
 * <p>Methods throw {@link EOFException} if the file is cut off, and {@link DamagedFile} if it is
 * damaged or no such database.
 */
public final class BoltFile implements Closeable {

  static final int HEADER = 16;
  static final int ELEMENT = 16;
  static final int BRANCH = 1;
  static final int LEAF = 2;
  private static final int META_BYTES = 64;
  private static final int SMALLEST_PAGE = 1 << 12;
  private static final int LARGEST_PAGE = 1 << 16;
  private static final int DEEPEST = 64;
  static final int MAGIC = 0xED0CDAED;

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
    pageSize = isValid(first) ? first.getInt(8) : offsetOfSecondMeta();
    if (pageSize < HEADER + META_BYTES) {
      throw new DamagedFile("it is not a database of etcd");
    }
    // The last transaction. A write that was cut off is not among them.
    ByteBuffer meta =
        Stream.of(first, read((long) pageSize + HEADER, META_BYTES))
            .filter(BoltFile::isValid)
            .max(Comparator.comparing(one -> one.getLong(48)))
            .orElseThrow(() -> new DamagedFile("both of its first pages are invalid"));
    pages = meta.getLong(40);
    if (pages < 1 || pages > Integer.MAX_VALUE) {
      throw new DamagedFile("it claims to have %d pages".formatted(pages));
    }
    read(pages * pageSize - 1, 1);
    walk(meta.getLong(16), leaf -> entries(page(leaf), (key, one) -> buckets.put(text(key), one)));
  }

  /** etcd can do without the first page. 0 if the second one is invalid, too. */
  private int offsetOfSecondMeta() throws IOException {
    for (int size = SMALLEST_PAGE;
        size <= LARGEST_PAGE && size + HEADER + META_BYTES <= file.size();
        size *= 2) {
      if (isValid(read((long) size + HEADER, META_BYTES))) {
        return size;
      }
    }
    return 0;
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

  /** The number of entries in a bucket. Of the pages with entries, it reads only the headers. */
  public int count(String name) throws IOException {
    ByteBuffer bucket = buckets.get(name);
    int[] entries = {0};
    if (bucket != null && root(bucket) != 0) {
      walk(root(bucket), leaf -> entries[0] += count(header(leaf)));
    } else {
      forEach(name, (key, value) -> entries[0]++);
    }
    return entries[0];
  }

  /**
   * The greatest key of a bucket; empty if it has none. It reads only the pages that lead there.
   */
  public Optional<ByteBuffer> lastKey(String name) throws IOException {
    ByteBuffer bucket = buckets.get(name);
    if (bucket == null) {
      return Optional.empty();
    }
    ByteBuffer page =
        root(bucket) == 0 ? part(bucket, HEADER, bucket.limit() - HEADER) : page(root(bucket));
    for (int depth = 0; count(page) > 0 && page.getShort(8) == BRANCH; depth++) {
      if (depth == DEEPEST) {
        throw new DamagedFile("its pages form a circle");
      }
      page = page(part(page, HEADER + (count(page) - 1) * ELEMENT, ELEMENT).getLong(8));
    }
    List<ByteBuffer> keys = new ArrayList<>();
    entries(page, (key, value) -> keys.add(key));
    return Streams.findLast(keys.stream());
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

  private static boolean isValid(ByteBuffer meta) {
    return meta.getInt(0) == MAGIC && meta.getLong(56) == checksum(meta);
  }

  /** A meta page ends with its FNV-1a. */
  static long checksum(ByteBuffer meta) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < 56; i++) {
      hash = (hash ^ (meta.get(i) & 0xff)) * 0x100000001b3L;
    }
    return hash;
  }

  private void walk(long root, Leaves leaves) throws IOException {
    walk(root, new BitSet(), leaves);
  }

  private void walk(long number, BitSet seen, Leaves leaves) throws IOException {
    ByteBuffer header = header(number);
    if (seen.get((int) number)) {
      throw new DamagedFile("page %d is used twice".formatted(number));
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
    throw new DamagedFile("page %d is invalid".formatted(number));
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
      throw new DamagedFile("an entry lies outside of its page");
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
