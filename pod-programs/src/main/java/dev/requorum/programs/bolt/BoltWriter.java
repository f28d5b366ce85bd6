package dev.requorum.programs.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes a new file of bbolt, one bucket after the other, each in the order of its keys. It keeps
 * one page for each level of a tree in memory. The file has no list of free pages, as that of etcd
 * has none.
 */
public final class BoltWriter implements Closeable {
  private static final int PAGE = 1 << 12;
  private static final int META = 4;
  private static final int VERSION = 2;
  private static final long NO_FREELIST = -1;
  private static final int IS_BUCKET = 1;

  /** bbolt cannot rebalance a branch with one child, so the last page of a level must get two. */
  private static final int FEWEST = 2;

  /** Passes on the entries of a bucket, in the order of their keys. */
  public interface Content {
    void writeTo(BoltFile.Entries entries) throws IOException;
  }

  /** In a branch, the value is the number of a page. */
  private record Entry(ByteBuffer key, ByteBuffer value) {}

  private final FileChannel file;
  private final SortedMap<String, Long> roots = new TreeMap<>();
  private long pages = 2;

  /** The file must not exist. It is no database before {@link #finish}. */
  public BoltWriter(Path database) throws IOException {
    file = FileChannel.open(database, CREATE_NEW, WRITE);
  }

  /**
   * Adds a bucket with a name in ASCII.
   *
   * @throws IllegalArgumentException if a key is not greater than the one before it
   */
  public void bucket(String name, Content content) throws IOException {
    Level leaves = new Level(BoltFile.LEAF, 0);
    content.writeTo(leaves::add);
    roots.put(name, leaves.finish());
  }

  public void finish() throws IOException {
    Level buckets = new Level(BoltFile.LEAF, IS_BUCKET);
    for (var root : roots.entrySet()) {
      buckets.add(
          ByteBuffer.wrap(root.getKey().getBytes(UTF_8)),
          buffer(BoltFile.HEADER).putLong(0, root.getValue()));
    }
    long root = buckets.finish();
    for (int number = 0; number < 2; number++) {
      ByteBuffer page =
          buffer(PAGE).putLong(number).putShort((short) META).position(BoltFile.HEADER);
      ByteBuffer meta = page.slice().order(ByteOrder.LITTLE_ENDIAN);
      meta.putInt(BoltFile.MAGIC)
          .putInt(VERSION)
          .putInt(PAGE)
          .putInt(0)
          .putLong(root)
          .putLong(0)
          .putLong(NO_FREELIST)
          .putLong(pages)
          .putLong(number);
      meta.putLong(Pages.checksum(meta));
      write(number, page);
    }
  }

  private void write(long number, ByteBuffer page) throws IOException {
    page.clear();
    while (page.hasRemaining()) {
      file.write(page, number * PAGE + page.position());
    }
  }

  private static ByteBuffer buffer(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** The last entries of one level of a tree, which are in no page yet. */
  private final class Level {
    private final int kind;
    private final int flags;
    private final List<Entry> waiting = new ArrayList<>();
    private int bytes;
    private Optional<Level> above = Optional.empty();

    Level(int kind, int flags) {
      this.kind = kind;
      this.flags = flags;
    }

    void add(ByteBuffer key, ByteBuffer value) throws IOException {
      if (!waiting.isEmpty() && !isBefore(waiting.get(waiting.size() - 1).key(), key)) {
        throw new IllegalArgumentException("the keys of a bucket must ascend");
      }
      Entry entry = new Entry(key.slice(), value.slice().order(ByteOrder.LITTLE_ENDIAN));
      waiting.add(entry);
      bytes += size(entry);
      if (waiting.size() >= 2 * FEWEST && BoltFile.HEADER + bytes - size(entry) > PAGE) {
        passUp(waiting.size() - FEWEST);
      }
    }

    /** Returns the number of the root. */
    long finish() throws IOException {
      if (above.isEmpty()) {
        return page(waiting);
      }
      passUp(waiting.size());
      return above.orElseThrow().finish();
    }

    private void passUp(int count) throws IOException {
      List<Entry> first = waiting.subList(0, count);
      ByteBuffer key =
          ByteBuffer.allocate(first.get(0).key().remaining())
              .put(first.get(0).key().duplicate())
              .flip();
      long number = page(first);
      bytes -= first.stream().mapToInt(this::size).sum();
      first.clear();
      above = above.or(() -> Optional.of(new Level(BoltFile.BRANCH, 0)));
      above.orElseThrow().add(key, buffer(Long.BYTES).putLong(0, number));
    }

    private long page(List<Entry> entries) throws IOException {
      int count = (BoltFile.HEADER + entries.stream().mapToInt(this::size).sum() + PAGE - 1) / PAGE;
      ByteBuffer page =
          buffer(count * PAGE)
              .putLong(pages)
              .putShort((short) kind)
              .putShort((short) entries.size())
              .putInt(count - 1);
      ByteBuffer data =
          page.duplicate().position(BoltFile.HEADER + entries.size() * BoltFile.ELEMENT);
      for (Entry entry : entries) {
        int distance = data.position() - page.position();
        data.put(entry.key().duplicate());
        if (kind == BoltFile.LEAF) {
          page.putInt(flags)
              .putInt(distance)
              .putInt(entry.key().remaining())
              .putInt(entry.value().remaining());
          data.put(entry.value().duplicate());
        } else {
          page.putInt(distance).putInt(entry.key().remaining()).putLong(entry.value().getLong(0));
        }
      }
      write(pages, page);
      pages += count;
      return pages - count;
    }

    private int size(Entry entry) {
      return BoltFile.ELEMENT
          + entry.key().remaining()
          + (kind == BoltFile.LEAF ? entry.value().remaining() : 0);
    }

    /** By unsigned bytes, unlike {@link ByteBuffer#compareTo}. */
    private static boolean isBefore(ByteBuffer one, ByteBuffer other) {
      int at = one.mismatch(other);
      return at >= 0
          && at < other.remaining()
          && (at == one.remaining()
              || Byte.compareUnsigned(
                      one.get(one.position() + at), other.get(other.position() + at))
                  < 0);
    }
  }
}
