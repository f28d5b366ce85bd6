package dev.requorum.programs.ship;

import com.google.common.base.Stopwatch;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.programs.log.Segment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The revisions that were received and are not stored yet, and what is proven to be stored. One
 * thread adds, and another one stores.
 */
final class Backlog {
  /** With so much, a segment is stored before its time. */
  static final int SEGMENT_BYTES = 4 << 20;

  private record Waiting(Revision revision, Map<Long, Long> leases) {}

  private final String timeline;
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  /** The times at which a quorum had no later revision, by that revision. */
  private final NavigableMap<Long, Instant> confirmed = new TreeMap<>();

  /** The TTLs of leases that no revision names. They wait for a segment, and cause none. */
  private final Map<Long, Long> keyless = new HashMap<>();

  private long bytes;
  private long stored;
  private Optional<Instant> completeAt = Optional.empty();
  private boolean urgent;

  Backlog(String timeline, long stored) {
    this.timeline = timeline;
    this.stored = stored;
  }

  /** Takes the TTLs of the leases that the revision names. */
  synchronized void add(Revision revision, Map<Long, Long> leases) {
    waiting.add(new Waiting(revision, leases));
    bytes += Segment.weight(revision);
    notifyAll();
  }

  synchronized void addLease(long id, long ttl) {
    keyless.put(id, ttl);
  }

  /** Forgets the leases without keys that have ended. */
  synchronized void keepLeases(Set<Long> living) {
    keyless.keySet().retainAll(living);
  }

  /** Notes that another pod has stored all up to this revision. Nothing may wait. */
  synchronized void skipTo(long revision) {
    stored = revision;
  }

  /** Notes that no write that was acknowledged before this time has a later revision. */
  synchronized void confirm(long revision, Instant at) {
    confirmed.put(revision, at);
    settle();
  }

  /** What waits is to be stored at once. */
  synchronized void hurry() {
    urgent = !waiting.isEmpty();
    notifyAll();
  }

  /** Whether no more should be added until some of it is stored. */
  synchronized boolean isFull() {
    return bytes >= 3L * SEGMENT_BYTES;
  }

  /** The next segment, once it is large, urgent, or its first revision has waited so long. */
  synchronized Segment awaitSegment(Duration every) throws InterruptedException {
    while (waiting.isEmpty()) {
      wait();
    }
    Stopwatch waited = Stopwatch.createStarted();
    Duration patience =
        every.minus(Duration.between(waiting.element().revision().receivedAt(), Instant.now()));
    while (!urgent && bytes < SEGMENT_BYTES && waited.elapsed().compareTo(patience) < 0) {
      wait(Math.max(1, patience.minus(waited.elapsed()).toMillis()));
    }
    List<Revision> revisions = new ArrayList<>();
    SortedMap<Long, Long> leases = new TreeMap<>(keyless);
    long size = 0;
    for (Waiting next : waiting) {
      size += Segment.weight(next.revision());
      if (size > SEGMENT_BYTES && !revisions.isEmpty()) {
        break;
      }
      revisions.add(next.revision());
      leases.putAll(next.leases());
    }
    return new Segment(timeline, leases, revisions);
  }

  synchronized void stored(Segment segment) {
    segment.revisions().forEach(any -> bytes -= Segment.weight(waiting.remove().revision()));
    stored = segment.last().number();
    keyless.keySet().removeAll(segment.leases().keySet());
    urgent &= !waiting.isEmpty();
    settle();
    notifyAll();
  }

  private void settle() {
    var proven = confirmed.headMap(stored, true);
    completeAt =
        Optional.ofNullable(proven.lastEntry()).map(Map.Entry::getValue).or(() -> completeAt);
    proven.clear();
  }

  /** Waits for at most so long, and returns whether all is stored. */
  synchronized boolean awaitEmpty(Duration limit) throws InterruptedException {
    Stopwatch waited = Stopwatch.createStarted();
    while (!waiting.isEmpty() && waited.elapsed().compareTo(limit) < 0) {
      wait(Math.max(1, limit.minus(waited.elapsed()).toMillis()));
    }
    return waiting.isEmpty();
  }

  synchronized LogProgress progress(OptionalLong revisionOfUsers, Optional<String> trouble) {
    return new LogProgress(stored, completeAt, revisionOfUsers, trouble);
  }
}
