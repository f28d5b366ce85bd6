package dev.requorum.programs.compare;

import com.google.common.base.Preconditions;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * Sorts any number of rows with some megabytes of the heap, and 24 bytes of scratch space for each.
 * First add all rows, then take them.
 */
public final class SortedRows implements Closeable {
  private static final int ROW_BYTES = 3 * Long.BYTES;
  private static final int ROWS_IN_HEAP = 1 << 16;

  /** Rows are ordered by their numbers from left to right, without a sign. */
  public record Row(long first, long second, long third) implements Comparable<Row> {
    @Override
    public int compareTo(Row other) {
      if (first != other.first) {
        return Long.compareUnsigned(first, other.first);
      }
      return second != other.second
          ? Long.compareUnsigned(second, other.second)
          : Long.compareUnsigned(third, other.third);
    }
  }

  private final FileChannel file;
  private final List<Row> unsorted = new ArrayList<>();
  private final Queue<Run> runs = new PriorityQueue<>(Comparator.comparing(run -> run.head));
  private boolean merging;

  public SortedRows(Path scratch) throws IOException {
    file =
        FileChannel.open(
            Files.createTempFile(scratch, "rows", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  public void add(long first, long second, long third) throws IOException {
    Preconditions.checkState(!merging, "rows were taken already");
    unsorted.add(new Row(first, second, third));
    if (unsorted.size() == ROWS_IN_HEAP) {
      writeRun();
    }
  }

  private void writeRun() throws IOException {
    Collections.sort(unsorted);
    ByteBuffer bytes = ByteBuffer.allocate(unsorted.size() * ROW_BYTES);
    unsorted.forEach(row -> bytes.putLong(row.first).putLong(row.second).putLong(row.third));
    unsorted.clear();
    Channels.newOutputStream(file).write(bytes.array());
  }

  public boolean hasNext() throws IOException {
    return nextIs(any -> true);
  }

  /** False after the last row. */
  public boolean nextIs(Predicate<Row> wanted) throws IOException {
    if (!merging) {
      merging = true;
      writeRun();
      long size = file.size();
      int length = ROWS_IN_HEAP * ROW_BYTES;
      int share = (int) (ROWS_IN_HEAP / (size / length + 1)) + 1;
      for (long start = 0; start < size; start += length) {
        runs.add(new Run(start, Math.min(size, start + length), share));
      }
    }
    return !runs.isEmpty() && wanted.test(runs.element().head);
  }

  /** Takes the least row. */
  public Row next() throws IOException {
    Preconditions.checkState(hasNext(), "no row is left");
    Run run = runs.remove();
    Row row = run.head;
    if (run.position < run.end) {
      run.head = run.read();
      runs.add(run);
    }
    return row;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** A sorted part of the file. */
  private final class Run {
    private final int bytesAtOnce;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private final long end;
    private long position;
    private Row head;

    Run(long start, long end, int rowsAtOnce) throws IOException {
      this.position = start;
      this.end = end;
      bytesAtOnce = rowsAtOnce * ROW_BYTES;
      head = read();
    }

    private Row read() throws IOException {
      if (!buffer.hasRemaining()) {
        InputStream in = Channels.newInputStream(file.position(position));
        buffer = ByteBuffer.wrap(in.readNBytes(bytesAtOnce));
      }
      position += ROW_BYTES;
      return new Row(buffer.getLong(), buffer.getLong(), buffer.getLong());
    }
  }
}
