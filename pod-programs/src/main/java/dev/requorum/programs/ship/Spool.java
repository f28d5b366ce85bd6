package dev.requorum.programs.ship;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.programs.log.Segment;
import dev.requorum.programs.packing.SnapshotFile;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The segments that wait for the bucket, compressed and encrypted, in temporary files. So the pod
 * goes on reading while the bucket is away, and etcd has nothing to catch up afterwards. One thread
 * adds, and another one removes.
 */
final class Spool implements AutoCloseable {
  /** A quarter of an hour at 1,000 writes of 1 KB a second that cannot be compressed. */
  static final long USUAL_BYTES = 1 << 30;

  record Packed(SegmentName name, Path file, long bytes) {}

  private final Deque<Packed> waiting = new ArrayDeque<>();
  private final long mostBytes;
  private long bytes;

  Spool(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  /**
   * Waits while it has its most bytes, or a quarter of the free space: a node whose disk fills up
   * evicts pods.
   */
  synchronized void awaitRoom() throws InterruptedException {
    while (!waiting.isEmpty() && (bytes >= mostBytes || space().hasLessThan(4 * bytes))) {
      wait();
    }
  }

  private DiskContent.Space space() {
    File file = waiting.element().file().toFile();
    return new DiskContent.Space(file.getTotalSpace(), file.getUsableSpace());
  }

  void add(Segment segment, SnapshotFile packing) throws IOException {
    Path file = Files.createTempFile("segment", "");
    try (OutputStream out = Files.newOutputStream(file)) {
      segment.pack(packing, out);
    } catch (IOException | RuntimeException e) {
      Files.delete(file);
      throw e;
    }
    Packed packed = new Packed(segment.name(packing.format()), file, Files.size(file));
    synchronized (this) {
      waiting.add(packed);
      bytes += packed.bytes();
      notifyAll();
    }
  }

  synchronized Packed awaitFirst() throws InterruptedException {
    while (waiting.isEmpty()) {
      wait();
    }
    return waiting.element();
  }

  synchronized void removeFirst() {
    Packed first = waiting.remove();
    bytes -= first.bytes();
    // A file that stays ends with the pod.
    boolean unused = first.file().toFile().delete();
    notifyAll();
  }

  @Override
  public synchronized void close() {
    while (!waiting.isEmpty()) {
      removeFirst();
    }
  }
}
