package dev.requorum.jetcd;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Collects the changes of one revision, however many they are. Beyond {@link #MOST_IN_HEAP} they go
 * to a temporary file without a name, which is freed when their list is collected as garbage.
 * Methods throw {@link UncheckedIOException} if that file cannot be written.
 */
public final class ChangeCollector implements AutoCloseable {
  /** In bytes, with {@link #OVERHEAD}. */
  public static final int MOST_IN_HEAP = 2 << 20;

  /** The bytes that a change takes in the heap, beside its content. */
  public static final int OVERHEAD = 128;

  private record Overflow(FileChannel file, DataOutputStream out) {}

  private final List<Revision.Change> inHeap = new ArrayList<>();
  private Optional<Overflow> overflow = Optional.empty();
  private long weight;
  private int count;

  public void add(Revision.Change change) {
    inHeap.add(change);
    count++;
    weight += OVERHEAD + change.stored().remaining();
    if (weight > MOST_IN_HEAP) {
      try {
        moveToFile();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void moveToFile() throws IOException {
    if (overflow.isEmpty()) {
      FileChannel file =
          FileChannel.open(
              Files.createTempFile("revision", ""),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
      var out = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
      overflow = Optional.of(new Overflow(file, new DataOutputStream(out)));
    }
    DataOutputStream out = overflow.get().out();
    for (Revision.Change change : inHeap) {
      byte[] stored = new byte[change.stored().remaining()];
      change.stored().get(stored);
      out.writeBoolean(change.deletes());
      out.writeLong(change.lease());
      out.writeInt(stored.length);
      out.write(stored);
    }
    inHeap.clear();
    if (out.size() == Integer.MAX_VALUE) {
      throw new IOException("a revision has more than 2 GiB");
    }
  }

  /** The list outlives the collector. Iterate over it: access by an index can be slow. */
  public List<Revision.Change> toList() {
    if (overflow.isEmpty()) {
      return List.copyOf(inHeap);
    }
    try {
      overflow.get().out().flush();
      FileChannel file = overflow.get().file();
      return new InFile(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()), count);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      if (overflow.isPresent()) {
        overflow.get().file().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** It cannot be changed. */
  static final class InFile extends AbstractList<Revision.Change> {
    private final ByteBuffer file;
    private final int size;

    private InFile(ByteBuffer file, int size) {
      this.file = file;
      this.size = size;
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public Revision.Change get(int index) {
      return stream().skip(Objects.checkIndex(index, size)).findFirst().orElseThrow();
    }

    @Override
    public Iterator<Revision.Change> iterator() {
      ByteBuffer in = file.duplicate();
      return Stream.generate(() -> next(in)).limit(size).iterator();
    }

    private static Revision.Change next(ByteBuffer in) {
      boolean deletes = in.get() != 0;
      long lease = in.getLong();
      int length = in.getInt();
      ByteBuffer stored = in.slice(in.position(), length);
      in.position(in.position() + length);
      return new Revision.Change(deletes, stored, lease);
    }
  }
}
