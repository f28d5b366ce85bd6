package dev.requorum.programs.ship;

import com.google.common.collect.Iterators;
import dev.requorum.core.backup.CatchUp;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.task.LogReportWithGap;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.compare.Voters;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;

/**
 * Stores the revisions of a cluster as they are written. While the bucket is away, they wait in a
 * {@link Spool}.
 *
 * <p>Safe for use by many threads.
 */
public final class LogShipper {
  /**
   * How long it waits for the bucket, and for etcd.
   *
   * @param request for one request, with its retries
   * @param backlog for a full spool to be stored. Then the log ends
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

  private static final Duration PAUSE = Duration.ofMillis(200);

  private final ShipOrder order;
  private final EtcdChannels channels;
  private final Patience patience;
  private final Backlog backlog;

  private final LogFollower follower;
  private final StoredRevisions stored;
  private final Uploads uploads;

  /** The leader, if it was passed over and no member has been followed since. */
  private Optional<MemberEndpoint> passedOver = Optional.empty();

  public LogShipper(ShipOrder order, EtcdChannels channels, Patience patience) {
    this(order, channels, patience, CatchUp.USUAL, Spool.USUAL_BYTES);
  }

  LogShipper(
      ShipOrder order, EtcdChannels channels, Patience patience, CatchUp catchUp, long spoolBytes) {
    this.patience = patience;
    this.order = order;
    this.channels = channels;
    backlog = new Backlog(order.timeline());
    stored = new StoredRevisions(order.after());
    follower = new LogFollower(order, backlog, stored, catchUp);
    uploads = new Uploads(order, patience.request(), backlog, new Spool(spoolBytes), stored);
  }

  LogReportWithGap report() {
    return stored.report(follower.revisionOfUsers(), uploads.trouble().or(follower::trouble));
  }

  /**
   * Runs until the log ends, and returns why it did. Before it returns or is interrupted, it stores
   * what it has.
   *
   * @throws BackupFailure if another pod has to go on
   */
  public String run() throws InterruptedException {
    resume();

    uploads.start();
    try {
      return follow();
    } finally {
      try (uploads) {
        backlog.hurry();
        backlog.awaitStored(patience.atEnd());
      }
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

  /** It follows the leader only after it has tried all other members. */
  private String follow() throws InterruptedException {
    Iterator<MemberEndpoint> members =
        Iterators.cycle(Voters.endpoints(order.cluster(), order.members()));
    MemberEndpoint member = members.next();
    while (true) {
      try {
        boolean mayLead = passedOver.equals(Optional.of(member));
        follower.follow(
            new FollowedMember(
                new MemberRevisions(channels, member), mayLead, patience.watch(), backlog::hurry),
            this::confirmed);
        backlog.hurry();
        if (!backlog.awaitStored(patience.backlog())) {
          return "the bucket did not take it within %d minutes: %s"
              .formatted(
                  patience.backlog().toMinutes(), uploads.trouble().orElse("it is too slow"));
        }
      } catch (FollowedMember.Leads e) {
        passedOver = Optional.of(member);
        member = members.next();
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
    passedOver = Optional.empty();
    if (uploads.isExhausted()) {
      throw new BackupFailure(uploads.trouble().orElse("the bucket does not answer"));
    }
  }
}
