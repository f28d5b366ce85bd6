package dev.requorum.programs.ship;

import com.google.common.base.Stopwatch;
import dev.requorum.core.backup.CatchUp;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.Revision;
import dev.requorum.jetcd.RevisionStream;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.log.Segment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Follows one member at a time, and adds its revisions to the backlog. It leaves out only those
 * that {@link CatchUp} forbids it to ask for.
 */
final class LogFollower {
  /** The leases of so many bytes of revisions are asked for together. */
  private static final int BATCH_BYTES = 256 << 10;

  /** While leases are many, revisions gather so long. Short locks end meanwhile. */
  private static final Duration GATHER = Duration.ofMillis(100);

  /** A member works for a watch even while nobody reads it. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  private static final Duration CONFIRM_EVERY = Duration.ofSeconds(1);
  private static final Duration USERS_EVERY = Duration.ofMinutes(1);

  /** The log cannot go on from its last revision. It has to begin again with a snapshot. */
  static final class Ended extends Exception {
    private static final long serialVersionUID = 1L;

    Ended(String why) {
      super(why);
    }
  }

  private final ClusterId clusterId;
  private final Backlog backlog;
  private final Duration every;
  private final StoredRevisions stored;
  private final CatchUp catchUp;
  private final LeaseTtls ttls = new LeaseTtls();
  private long last;
  private int failedWatches;

  /** The last revision from before the watch. Its age is not known, so it is stored at once. */
  private long overdue;

  private Optional<Revision> lastRevision = Optional.empty();
  private Optional<Revision> inBucket = Optional.empty();
  private Instant leasesDue = Instant.MIN;
  private Instant usersDue = Instant.MIN;
  private volatile OptionalLong revisionOfUsers = OptionalLong.empty();
  private volatile Optional<String> trouble = Optional.empty();

  LogFollower(ShipOrder order, Backlog backlog, StoredRevisions stored, CatchUp catchUp) {
    this.stored = stored;
    this.catchUp = catchUp;
    this.clusterId = order.clusterId();
    this.every = order.every();
    this.last = order.after();
    this.backlog = backlog;
  }

  /**
   * Begins after this revision, up to which the bucket has all, unless the cluster turns out to be
   * behind it. The bucket then has the end of a log that has ended.
   */
  void resumeAfter(Revision end) {
    inBucket = Optional.of(end);
  }

  OptionalLong revisionOfUsers() {
    return revisionOfUsers;
  }

  /** The last failure of a member, until a revision has come or none is missing. */
  Optional<String> trouble() {
    return trouble;
  }

  /**
   * Returns when the backlog stays full.
   *
   * @param confirmed called each time that the member has a quorum
   * @throws PortFailure if the member fails
   */
  void follow(FollowedMember member, Runnable confirmed)
      throws Ended, FollowedMember.Leads, InterruptedException {
    try {
      while (backlog.awaitRoom(Duration.ZERO)) {
        watch(member, confirmed);
      }
    } catch (PortFailure e) {
      trouble = Optional.ofNullable(e.getMessage());
      throw e;
    }
  }

  private void watch(FollowedMember member, Runnable confirmed)
      throws Ended, FollowedMember.Leads, InterruptedException {
    overdue = confirm(member);
    RevisionStream stream = member.watchFrom(start(overdue));
    long before = last;
    try (stream) {
      read(stream, member, confirmed);
    } catch (PortFailure e) {
      failedWatches += stream.isAccepted() && last == before ? 1 : 0;
      throw e;
    } catch (RevisionStream.Unavailable e) {
      throw new Ended(String.valueOf(e.getMessage()));
    }
  }

  /**
   * The first revision of the next watch. Unless it leaves a gap, that is the last one that it has:
   * after a compaction, etcd can leave out changes of the first one that a watch asks for.
   */
  private long start(long current) {
    Optional<String> whyNot = catchUp.whyNot(last, current, failedWatches);
    if (whyNot.isEmpty()) {
      return last;
    }
    if (current > last) {
      stored.leaveOutUpTo(current, whyNot.get());
      last = current;
      lastRevision = Optional.empty();
    }
    failedWatches = 0;
    return last + 1;
  }

  /** Returns when the backlog stays full, or the watch is too far behind. */
  private void read(RevisionStream stream, FollowedMember member, Runnable confirmed)
      throws Ended, FollowedMember.Leads, RevisionStream.Unavailable, InterruptedException {
    Stopwatch unconfirmed = Stopwatch.createStarted();
    Stopwatch silent = Stopwatch.createStarted();
    while (backlog.awaitRoom(LONGEST_PAUSE)) {
      List<Revision> batch = stream.next(CONFIRM_EVERY, BATCH_BYTES);
      if (!batch.isEmpty()) {
        take(batch, member);
        gatherAfter(batch);
        silent.reset().start();
      }
      if (unconfirmed.elapsed().compareTo(CONFIRM_EVERY) >= 0) {
        long current = confirm(member);
        if (current <= last) {
          silent.reset().start();
          noteProgress();
        } else if (catchUp.whyNot(last, current, failedWatches).isPresent()) {
          return;
        } else if (silent.elapsed().compareTo(member.patience()) > 0) {
          // The watch has its own connection, which a firewall may have dropped without a word.
          throw new PortFailure("watch " + member.name(), "it brings no revision after " + last);
        }
        confirmed.run();
        unconfirmed.reset().start();
      }
    }
  }

  /** After a large batch, more may wait already. */
  private void gatherAfter(List<Revision> batch) throws InterruptedException {
    if (ttls.areMany() && batch.stream().mapToLong(Segment::weight).sum() < BATCH_BYTES / 2) {
      Thread.sleep(GATHER.toMillis());
    }
  }

  /** Returns the revision that the cluster has. */
  private long confirm(FollowedMember member) throws Ended, FollowedMember.Leads {
    Instant asked = Instant.now();
    long current = member.revisionOf(clusterId);
    if (current < last) {
      throw new Ended("the cluster went back from revision %d to %d".formatted(last, current));
    }
    inBucket.filter(end -> end.number() > last && end.number() <= current).ifPresent(this::skipTo);
    inBucket = Optional.empty();
    if (asked.isAfter(leasesDue)) {
      ttls.search(member.questions(), backlog);
      leasesDue = asked.plus(every);
    }
    stored.confirm(current, asked);
    if (asked.isAfter(usersDue)) {
      revisionOfUsers = OptionalLong.of(member.ask(MemberRevisions::revisionOfUsers));
      usersDue = asked.plus(USERS_EVERY);
    }
    return current;
  }

  private void skipTo(Revision end) {
    last = end.number();
    lastRevision = Optional.of(end);
    stored.beginAfter(last);
  }

  private void take(List<Revision> batch, FollowedMember member) throws Ended {
    List<Revision> later = new ArrayList<>();
    for (Revision revision : batch) {
      long before = last + later.size();
      if (revision.number() == before + 1) {
        later.add(revision);
      } else if (revision.number() != last) {
        throw new Ended("revision %d came after %d".formatted(revision.number(), before));
      } else if (lastRevision.filter(had -> !had.includes(revision.changes())).isPresent()) {
        throw new Ended("the cluster has another revision %d than before".formatted(last));
      }
    }
    if (!later.isEmpty()) {
      ttls.add(later, member, backlog);
      if (last < overdue && overdue <= last + later.size()) {
        backlog.hurry();
      }
      last += later.size();
      lastRevision = Optional.of(later.get(later.size() - 1));
      noteProgress();
    }
  }

  private void noteProgress() {
    failedWatches = 0;
    trouble = Optional.empty();
  }
}
