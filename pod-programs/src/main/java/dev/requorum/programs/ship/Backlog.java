package dev.requorum.programs.ship;

import com.google.common.base.Stopwatch;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.jetcd.ChangeCollector;
import dev.requorum.jetcd.Revision;
import dev.requorum.programs.log.Segment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The revisions that were received and are in no segment yet. One thread adds, and another one
 * packs.
 */
final class Backlog {
  /** With so much, a segment is packed before its time. */
  static final int SEGMENT_BYTES = 2 << 20;

  /** Further ones come back in a restore, and expire. */
  private static final int MOST_ENDED_LEASES = 20_000;

  private record Waiting(Revision revision, Map<Long, Long> leases, long bytes) {}

  private final String timeline;
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  /**
   * The TTLs of leases that no revision names, and 0 for those that have ended. They wait for a
   * segment, and cause none.
   */
  private final Map<Long, Long> keyless = new HashMap<>();

  private long bytes;
  private long unstored;
  private boolean urgent;

  Backlog(String timeline) {
    this.timeline = timeline;
  }

  /** Takes the TTLs of the leases that the revision names. */
  synchronized void add(Revision revision, Map<Long, Long> leases) {
    long inHeap = Math.min(Segment.weight(revision), ChangeCollector.MOST_IN_HEAP);
    waiting.add(new Waiting(revision, leases, inHeap));
    bytes += inHeap;
    unstored++;
    if (waiting.size() == 1 || bytes >= SEGMENT_BYTES) {
      notifyAll();
    }
  }

  synchronized void addLease(long id, long ttl) {
    keyless.put(id, ttl);
  }

  synchronized void endLease(long id) {
    keyless.remove(id);
    if (keyless.size() < MOST_ENDED_LEASES) {
      keyless.put(id, 0L);
    }
  }

  /** What waits is to be stored at once. */
  synchronized void hurry() {
    urgent = !waiting.isEmpty();
    notifyAll();
  }

  /** The next segment, once it is large, urgent, or its first revision has waited so long. */
  synchronized Segment awaitSegment(Duration every) throws InterruptedException {
    while (waiting.isEmpty()) {
      wait();
    }
    Revision first = waiting.element().revision();
    await(
        () -> urgent || bytes >= SEGMENT_BYTES,
        every.minus(Duration.between(first.receivedAt(), Instant.now())));
    List<Revision> revisions = new ArrayList<>();
    SortedMap<Long, Long> leases = new TreeMap<>(keyless);
    long size = 0;
    for (Waiting next : waiting) {
      size += next.bytes();
      boolean follows = next.revision().number() == first.number() + revisions.size();
      if (!follows || (size > SEGMENT_BYTES && !revisions.isEmpty())) {
        break;
      }
      revisions.add(next.revision());
      next.leases().forEach((id, ttl) -> leases.merge(id, ttl, Math::max));
    }
    return new Segment(timeline, leases, revisions);
  }

  synchronized void packed(Segment segment) {
    segment.revisions().forEach(any -> bytes -= waiting.remove().bytes());
    segment.leases().forEach(keyless::remove);
    urgent &= !waiting.isEmpty();
    notifyAll();
  }

  synchronized void stored(SegmentName segment) {
    unstored -= segment.last() - segment.first() + 1;
    notifyAll();
  }

  /** Waits for at most so long, and returns whether more may be added. */
  synchronized boolean awaitRoom(Duration limit) throws InterruptedException {
    return await(() -> bytes < 3L * SEGMENT_BYTES, limit);
  }

  /** Waits for at most so long, and returns whether all that was added is in the bucket. */
  synchronized boolean awaitStored(Duration limit) throws InterruptedException {
    return await(() -> unstored == 0, limit);
  }

  private synchronized boolean await(BooleanSupplier condition, Duration limit)
      throws InterruptedException {
    Stopwatch waited = Stopwatch.createStarted();
    while (!condition.getAsBoolean() && waited.elapsed().compareTo(limit) < 0) {
      wait(Math.max(1, limit.minus(waited.elapsed()).toMillis()));
    }
    return condition.getAsBoolean();
  }
}
