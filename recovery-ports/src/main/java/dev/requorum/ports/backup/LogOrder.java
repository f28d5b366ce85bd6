package dev.requorum.ports.backup;

import dev.requorum.ports.Additions;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.task.TimelineStart;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the pod of a log is to do.
 *
 * @param after the last revision that is proven to be stored
 * @param members the client URLs of all voters by their names, first one that runs
 * @param additions holds {@link #start}
 */
public record LogOrder(
    Instant at,
    String timeline,
    ClusterId clusterId,
    long after,
    Duration every,
    Map<String, URI> members,
    Additions additions) {
  private static final Additions.Key<TimelineStart> START =
      new Additions.Key<>("start", TimelineStart.class);

  /** Creates an order without additions. */
  public LogOrder(
      Instant at,
      String timeline,
      ClusterId clusterId,
      long after,
      Duration every,
      Map<String, URI> members) {
    this(at, timeline, clusterId, after, every, members, Additions.none());
  }

  public LogOrder {
    members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
  }

  /**
   * What the pod stores before any revision, unless the bucket has it. The pod ends the log if it
   * cannot see that the cluster began as the link says.
   */
  public Optional<TimelineStart> start() {
    return additions.get(START);
  }

  public LogOrder withStart(Optional<TimelineStart> start) {
    return new LogOrder(
        at, timeline, clusterId, after, every, members, additions.with(START, start));
  }
}
