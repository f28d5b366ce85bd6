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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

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
  static final int DEEPEST = 64;
  static final int MAGIC = 0xED0CDAED;

  /** Receives the entries of a bucket. */
  public interface Entries {
    void accept(ByteBuffer key, ByteBuffer value) throws IOException;
  }

  private interface Leaves {
    void accept(long number) throws IOException;
  }

  private final FileChannel file;
  private final Map<String, Page.Bucket> buckets = new HashMap<>();
  private final Pages pages;

  private BoltFile(FileChannel file, boolean lenient) throws IOException {
    this.file = file;
    pages = new Pages(file, lenient);
    walk(pages.root(), leaf -> addBuckets(pages.page(leaf)));
  }

  private void addBuckets(Page leaf) throws IOException {
    for (int i = 0; i < leaf.count(); i++) {
      buckets.put(UTF_8.decode(leaf.key(i)).toString(), leaf.bucket(i));
    }
  }

  /** Opens a file that nobody writes to. */
  public static BoltFile open(Path database) throws IOException {
    return open(database, false);
  }

  /**
   * The same, but as lenient as bbolt: free pages may be cut off, and an entry may end after its
   * page. The latter is an {@link #oddity}.
   */
  public static BoltFile openAsEtcdDoes(Path database) throws IOException {
    return open(database, true);
  }

  private static BoltFile open(Path database, boolean lenient) throws IOException {
    FileChannel file = FileChannel.open(database);
    try {
      return new BoltFile(file, lenient);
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
    ByteBuffer meta = ByteBuffer.wrap(Arrays.copyOfRange(start, HEADER, HEADER + Pages.META_BYTES));
    meta.order(ByteOrder.LITTLE_ENDIAN);
    return Pages.isValid(meta) ? meta.getLong(40) * meta.getInt(8) : 0;
  }

  public Set<String> buckets() {
    return buckets.keySet();
  }

  /** Reads a bucket in the order of its keys. One that is missing has no entries. */
  public void forEach(String name, Entries entries) throws IOException {
    Page.Bucket bucket = buckets.get(name);
    if (bucket == null) {
      return;
    }
    if (bucket.root() == 0) {
      pages.inside(bucket).forEach(entries);
    } else {
      walk(bucket.root(), leaf -> pages.page(leaf).forEach(entries));
    }
  }

  /** The same for the keys with this prefix. It reads only the pages that may have them. */
  public void forEach(String name, byte[] prefix, Entries entries) throws IOException {
    Entries matching =
        (key, value) -> {
          if (compare(key, prefix) == 0) {
            entries.accept(key, value);
          }
        };
    Page.Bucket bucket = buckets.get(name);
    if (bucket == null || bucket.root() == 0) {
      forEach(name, matching);
    } else {
      walk(bucket.root(), prefix, new BitSet(), leaf -> pages.page(leaf).forEach(matching));
    }
  }

  /** 0 if the key has the prefix. */
  private static int compare(ByteBuffer key, byte[] prefix) {
    byte[] start = new byte[Math.min(key.limit(), prefix.length)];
    key.get(0, start);
    return Arrays.compareUnsigned(start, prefix);
  }

  /** The number of entries in a bucket. Of the pages with entries, it reads only the headers. */
  public int count(String name) throws IOException {
    Page.Bucket bucket = buckets.get(name);
    int[] entries = {0};
    if (bucket != null && bucket.root() != 0) {
      walk(bucket.root(), leaf -> entries[0] += pages.header(leaf).count());
    } else {
      forEach(name, (key, value) -> entries[0]++);
    }
    return entries[0];
  }

  /**
   * The greatest key of a bucket; empty if it has none. It reads only the pages that lead there.
   */
  public Optional<ByteBuffer> lastKey(String name) throws IOException {
    Page.Bucket bucket = buckets.get(name);
    if (bucket == null) {
      return Optional.empty();
    }
    Page page = bucket.root() == 0 ? pages.inside(bucket) : pages.page(bucket.root());
    for (int depth = 0; page.count() > 0 && page.kind() == BRANCH; depth++) {
      if (depth == DEEPEST) {
        throw new DamagedFile("its pages form a circle");
      }
      page = pages.page(page.child(page.count() - 1));
    }
    return page.count() == 0 ? Optional.empty() : Optional.of(page.key(page.count() - 1));
  }

  /** Checks each page in use, as bbolt does when etcd starts. It cannot notice a changed value. */
  public void checkPages() throws IOException {
    checkPages(bucket -> (key, value) -> {});
  }

  /** The same, and passes the entries of each bucket to the receiver for its name. */
  public void checkPages(Function<String, Entries> receivers) throws IOException {
    new TreeCheck(pages).run(receivers);
  }

  /**
   * The first thing that was read so far which bbolt never writes, but does not refuse. etcd may
   * fail on it at once, later, or never.
   */
  public Optional<String> oddity() {
    return pages.oddity();
  }

  private void walk(long root, Leaves leaves) throws IOException {
    walk(root, new byte[0], new BitSet(), leaves);
  }

  private void walk(long number, byte[] prefix, BitSet seen, Leaves leaves) throws IOException {
    Page header = pages.header(number);
    if (seen.get((int) number)) {
      throw new DamagedFile("page %d is used twice".formatted(number));
    }
    seen.set((int) number);
    if (header.kind() == LEAF) {
      leaves.accept(number);
      return;
    }
    Page branch = pages.page(number);
    for (int i = 0; i < branch.count(); i++) {
      boolean before = i + 1 < branch.count() && compare(branch.key(i + 1), prefix) < 0;
      boolean after = i > 0 && compare(branch.key(i), prefix) > 0;
      if (!before && !after) {
        walk(branch.child(i), prefix, seen, leaves);
      }
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
