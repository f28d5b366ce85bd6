package dev.requorum.programs.ship;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.log.Segment;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.packing.SnapshotFile;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Two threads: one packs the backlog into the spool, and one stores the spool in the bucket. */
final class Uploads implements AutoCloseable {
  /**
   * A request keeps its thread, and a copy of its content, until it is answered or the process
   * ends.
   */
  private static final int MOST_UNANSWERED_BYTES = 12 << 20;

  private static final int THREAD_BYTES = 256 << 10;
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

  private final ShipOrder order;
  private final Duration request;
  private final Backlog backlog;
  private final Spool spool;
  private final StoredRevisions stored;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          new ThreadFactoryBuilder().setDaemon(true).setNameFormat("uploads-%d").build());
  private final AtomicLong unansweredBytes = new AtomicLong();
  private volatile Optional<String> packingTrouble = Optional.empty();
  private volatile Optional<String> bucketTrouble = Optional.empty();

  Uploads(ShipOrder order, Duration request, Backlog backlog, Spool spool, StoredRevisions stored) {
    this.order = order;
    this.request = request;
    this.backlog = backlog;
    this.spool = spool;
    this.stored = stored;
  }

  void start() {
    var unusedPacking = threads.submit(this::pack);
    var unusedStoring = threads.submit(this::store);
  }

  Optional<String> trouble() {
    return bucketTrouble.or(() -> packingTrouble);
  }

  /** Whether requests without an answer take so much memory that another pod has to go on. */
  boolean isExhausted() {
    return unansweredBytes.get() >= MOST_UNANSWERED_BYTES;
  }

  private Void pack() throws InterruptedException {
    while (true) {
      spool.awaitRoom();
      Segment segment = backlog.awaitSegment(order.every());
      try {
        // The key may have been changed in its Secret.
        spool.add(segment, new SnapshotFile(order.format(), AgeKeys.currentIfAny(order.key())));
        backlog.packed(segment);
        packingTrouble = Optional.empty();
      } catch (IOException | RuntimeException e) {
        packingTrouble = why(e);
        Thread.sleep(AFTER_FAILURE.toMillis());
      }
    }
  }

  /** After a timeout, it opens the bucket again, and sends no content until that has answered. */
  private Void store() throws InterruptedException {
    boolean silent = false;
    while (true) {
      long sent = 0;
      try (Bucket bucket = new Bucket(order.destination(), request)) {
        if (silent) {
          bucket.directories(order.timeline());
        }
        while (true) {
          Spool.Packed next = spool.awaitFirst();
          sent = Math.min(next.bytes(), Bucket.PART_BYTES);
          bucket.put(next.name().path(), next.file());
          spool.removeFirst();
          bucketTrouble = Optional.empty();
          stored.add(next.name());
          backlog.stored(next.name());
        }
      } catch (IOException | RuntimeException e) {
        bucketTrouble = why(e);
        silent = e.getCause() instanceof TimeoutException;
        if (silent) {
          unansweredBytes.addAndGet(THREAD_BYTES + sent);
        } else {
          Thread.sleep(AFTER_FAILURE.toMillis());
        }
      }
    }
  }

  private static Optional<String> why(Exception failure) {
    return Optional.of(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    spool.close();
  }
}
