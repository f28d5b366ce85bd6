package dev.requorum.programs.ship;

import com.google.common.collect.Iterators;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.compare.Voters;
import dev.requorum.programs.log.Segment;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stores the revisions of a cluster as they are written. While the bucket is slow it reads no more
 * from etcd, which keeps them until it compacts.
 *
 * <p>Safe for use by many threads.
 */
public final class LogShipper {
  /**
   * How long it waits for the bucket, and for etcd.
   *
   * @param request for one request, with its retries
   * @param backlog for a full backlog to be stored. Then the log ends
   * @param atEnd for what waits when the pod ends. Kubernetes gives it 30 s
   * @param watch for a watch to bring any of the revisions that its member has
   */
  public record Patience(Duration request, Duration backlog, Duration atEnd, Duration watch) {
    public static final Patience USUAL =
        new Patience(
            Duration.ofMinutes(1),
            Duration.ofMinutes(10),
            Duration.ofSeconds(20),
            Duration.ofSeconds(30));
  }

  /** Each keeps a thread and a copy of its segment until it is answered, or the process ends. */
  private static final int MOST_UNANSWERED = 10;

  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Duration AFTER_FAILED_UPLOAD = Duration.ofSeconds(2);

  private final ShipOrder order;
  private final Patience patience;
  private final Backlog backlog;

  private final LogFollower follower;
  private final AtomicInteger unanswered = new AtomicInteger();
  private volatile Optional<String> bucketTrouble = Optional.empty();

  public LogShipper(ShipOrder order, EtcdChannels channels, Patience patience) {
    this.patience = patience;
    this.order = order;
    backlog = new Backlog(order.timeline(), order.after());
    follower = new LogFollower(channels, order, backlog, patience.watch());
  }

  LogProgress progress() {
    return backlog.progress(follower.revisionOfUsers(), bucketTrouble.or(follower::trouble));
  }

  /**
   * Runs until the log ends, and returns why it did. Before it returns or is interrupted, it stores
   * what it has.
   *
   * @throws BackupFailure if another pod has to go on
   */
  public String run() throws InterruptedException {
    resume();
    Thread uploads = new Thread(this::store, "uploads");
    uploads.setDaemon(true);
    uploads.start();
    try {
      return follow();
    } finally {
      backlog.hurry();
      backlog.awaitEmpty(patience.atEnd());
      uploads.interrupt();
    }
  }

  /** The order may be a minute behind the bucket, and etcd may have compacted that minute. */
  private void resume() {
    try (Bucket bucket = new Bucket(order.destination(), patience.request())) {
      new StoredLog(bucket, order.timeline(), AgeKeys.all(order.key().stream().toList()))
          .readFrom(
              order.after(),
              segment -> {
                follower.resumeAfter(segment.last());
                return true;
              });
    } catch (IOException | BackupFailure e) {
      // What cannot be read is stored again.
    }
  }

  private String follow() throws InterruptedException {
    Iterator<MemberEndpoint> members =
        Iterators.cycle(Voters.endpoints(order.cluster(), order.members()));
    MemberEndpoint member = members.next();
    while (true) {
      try {
        follower.follow(member, this::confirmed);
        backlog.hurry();
        if (!backlog.awaitEmpty(patience.backlog())) {
          return "the bucket did not take it within %d minutes: %s"
              .formatted(patience.backlog().toMinutes(), bucketTrouble.orElse("it is too slow"));
        }
      } catch (PortFailure e) {
        backlog.hurry();
        member = members.next();
        Thread.sleep(PAUSE.toMillis());
      } catch (LogFollower.Ended e) {
        return String.valueOf(e.getMessage());
      }
    }
  }

  /** Only with a quorum may the pod end: etcd then has all that waits. */
  private void confirmed() {
    if (unanswered.get() >= MOST_UNANSWERED) {
      throw new BackupFailure(bucketTrouble.orElse("the bucket does not answer"));
    }
  }

  /** A bucket whose request has timed out cannot be used again. */
  private void store() {
    try {
      while (true) {
        try (Bucket bucket = new Bucket(order.destination(), patience.request())) {
          store(bucket);
        } catch (IOException | RuntimeException e) {
          bucketTrouble = Optional.of(Objects.requireNonNullElse(e.getMessage(), e.toString()));
          if (e.getCause() instanceof TimeoutException) {
            unanswered.incrementAndGet();
          } else {
            Thread.sleep(AFTER_FAILED_UPLOAD.toMillis());
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void store(Bucket bucket) throws IOException, InterruptedException {
    while (true) {
      Segment segment = backlog.awaitSegment(order.every());
      // The key may have been changed in its Secret.
      AgeKeys keys = AgeKeys.currentIfAny(order.key());
      new StoredLog(bucket, order.timeline(), keys).add(segment, order.format());
      backlog.stored(segment);
      bucketTrouble = Optional.empty();
    }
  }
}
