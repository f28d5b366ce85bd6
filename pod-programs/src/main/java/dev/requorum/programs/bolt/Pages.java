package dev.requorum.programs.bolt;

import static dev.requorum.programs.bolt.BoltFile.BRANCH;
import static dev.requorum.programs.bolt.BoltFile.HEADER;
import static dev.requorum.programs.bolt.BoltFile.LEAF;
import static dev.requorum.programs.bolt.BoltFile.MAGIC;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The pages of a database, as its last transaction left them. */
final class Pages {
  static final int META_BYTES = 64;

  private static final int SMALLEST_PAGE = 1 << 12;
  private static final int LARGEST_PAGE = 1 << 16;
  private static final int FARTHEST_OUTSIDE = 16 << 20;

  private final FileChannel file;
  private final boolean lenient;
  private final long fileSize;
  private final int size;
  private final long count;
  private final long root;
  private Optional<String> oddity = Optional.empty();

  /**
   * Reads the first two pages.
   *
   * @param lenient whether it accepts what bbolt does not check: the ends of the file and of pages
   */
  Pages(FileChannel file, boolean lenient) throws IOException {
    this.file = file;
    this.lenient = lenient;
    ByteBuffer first = read(HEADER, META_BYTES);
    size = isValid(first) ? first.getInt(8) : offsetOfSecondMeta();
    if (size < HEADER + META_BYTES) {
      throw new DamagedFile("it is not a database of etcd");
    }
    // The last transaction. A write that was cut off is not among them.
    ByteBuffer meta =
        Stream.of(first, read((long) size + HEADER, META_BYTES))
            .filter(Pages::isValid)
            .max(Comparator.comparing(one -> one.getLong(48)))
            .orElseThrow(() -> new DamagedFile("both of its first pages are invalid"));
    root = meta.getLong(16);
    count = meta.getLong(40);
    if (count < 1 || count > Integer.MAX_VALUE) {
      throw new DamagedFile("it claims to have %d pages".formatted(count));
    }
    fileSize = file.size();
    if (!lenient) {
      read(count * size - 1, 1);
    }
  }

  /** etcd can do without the first page. 0 if the second one is invalid, too. */
  private int offsetOfSecondMeta() throws IOException {
    for (int offset = SMALLEST_PAGE;
        offset <= LARGEST_PAGE && offset + HEADER + META_BYTES <= file.size();
        offset *= 2) {
      if (isValid(read((long) offset + HEADER, META_BYTES))) {
        return offset;
      }
    }
    return 0;
  }

  static boolean isValid(ByteBuffer meta) {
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

  /** The root of the tree that has the buckets. */
  long root() {
    return root;
  }

  long count() {
    return count;
  }

  /** A page without its entries. */
  Page header(long number) throws IOException {
    return beginning(number, HEADER);
  }

  /** With the pages into which it overflows. */
  Page page(long number) throws IOException {
    Page page = beginning(number, Math.max(HEADER, Math.min(size, fileSize - number * size)));
    return complete(page, Math.min(page.overflow() + 1, count - number) * size);
  }

  /** The page of a small bucket. */
  Page inside(Page.Bucket bucket) throws IOException {
    Page page = bucket.inside();
    return complete(page, page.bytes().limit());
  }

  /** Reads up to the end of its last entry. */
  private Page complete(Page beginning, long room) throws IOException {
    Page page = beginning;
    for (long end = page.end(); end > page.bytes().limit(); end = page.end()) {
      String outside = "an entry lies outside of page %d".formatted(page.start() / size);
      boolean tooFar = end > Math.min(room + FARTHEST_OUTSIDE, Integer.MAX_VALUE);
      if (lenient && end > room && (tooFar || page.start() + end > fileSize) && page.hasAllKeys()) {
        throw new NotUnderstood("etcd may never read that value, but " + outside);
      } else if (tooFar) {
        throw new DamagedFile(outside);
      } else if (end > room) {
        tolerate(outside);
      }
      page = new Page(page.start(), read(page.start(), end));
    }
    return page;
  }

  private Page beginning(long number, long length) throws IOException {
    if (number > 0 && number < count) {
      Page page = new Page(number * size, read(number * size, length));
      if (page.number() == number && (page.kind() == BRANCH || page.kind() == LEAF)) {
        if (number + page.overflow() >= count) {
          tolerate("page %d ends after the last page".formatted(number));
        }
        return page;
      }
    }
    throw new DamagedFile("page %d is invalid".formatted(number));
  }

  private void tolerate(String what) throws DamagedFile {
    if (!lenient) {
      throw new DamagedFile(what);
    }
    odd(what);
  }

  void odd(String what) {
    oddity = oddity.or(() -> Optional.of(what));
  }

  Optional<String> oddity() {
    return oddity;
  }

  private ByteBuffer read(long start, long length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate((int) length).order(ByteOrder.LITTLE_ENDIAN);
    while (bytes.hasRemaining()) {
      if (file.read(bytes, start + bytes.position()) < 0) {
        throw new EOFException("it ends too early");
      }
    }
    return bytes.flip();
  }
}
