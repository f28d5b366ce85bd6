package dev.requorum.programs.ship;

import com.google.common.base.Stopwatch;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.Revision;
import dev.requorum.jetcd.RevisionStream;
import dev.requorum.jetcd.RevisionStream.Answers;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.log.Segment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Follows one member at a time, and adds its revisions to the backlog, without a gap. Fragments can
 * cost etcd minutes, so it asks for them only to get through an answer that was too large.
 */
final class LogFollower {
  /**
   * A larger one ends the log. With the others of its segment, it fits into {@link
   * Segment#MOST_BYTES}.
   */
  static final int LARGEST_REVISION = 16 << 20;

  private static final Duration CONFIRM_EVERY = Duration.ofSeconds(1);
  private static final Duration USERS_EVERY = Duration.ofMinutes(1);

  /** The log cannot go on from its last revision. It has to begin again with a snapshot. */
  static final class Ended extends Exception {
    private static final long serialVersionUID = 1L;

    Ended(String why) {
      super(why);
    }
  }

  private final EtcdChannels channels;
  private final ClusterId clusterId;
  private final Backlog backlog;
  private final Duration every;
  private final Duration longestSilence;
  private final LeaseTtls ttls = new LeaseTtls();
  private long last;
  private long fragmentsUntil;
  private long fragmentsStalledAt = -1;
  private Optional<Revision> lastRevision = Optional.empty();
  private Optional<Revision> inBucket = Optional.empty();
  private Instant leasesDue = Instant.MIN;
  private Instant usersDue = Instant.MIN;
  private volatile OptionalLong revisionOfUsers = OptionalLong.empty();
  private volatile Optional<String> trouble = Optional.empty();

  LogFollower(EtcdChannels channels, ShipOrder order, Backlog backlog, Duration longestSilence) {
    this.channels = channels;
    this.longestSilence = longestSilence;
    this.clusterId = order.clusterId();
    this.every = order.every();
    this.last = order.after();
    this.backlog = backlog;
  }

  /**
   * Begins after this revision, up to which the bucket has all, unless the cluster turns out to be
   * behind it. The bucket then has the end of a log that has ended.
   */
  void resumeAfter(Revision stored) {
    inBucket = Optional.of(stored);
  }

  OptionalLong revisionOfUsers() {
    return revisionOfUsers;
  }

  /** The last failure of a member, until a revision has come or none is missing. */
  Optional<String> trouble() {
    return trouble;
  }

  /**
   * Returns when the backlog is full.
   *
   * @param confirmed called each time that the member has a quorum
   * @throws PortFailure if the member fails
   */
  void follow(MemberEndpoint member, Runnable confirmed) throws Ended, InterruptedException {
    MemberRevisions questions = new MemberRevisions(channels, member);
    try {
      while (!backlog.isFull()) {
        watch(questions, confirmed);
      }
    } catch (PortFailure e) {
      trouble = Optional.ofNullable(e.getMessage());
      throw e;
    }
  }

  private Answers needed() {
    return last < fragmentsUntil ? Answers.IN_FRAGMENTS : Answers.WHOLE;
  }

  /**
   * Returns when the backlog is full, or other answers are needed. It asks for the last revision
   * again: etcd can leave out changes of the first one that a watch asks for.
   */
  private void watch(MemberRevisions questions, Runnable confirmed)
      throws Ended, InterruptedException {
    confirm(questions);
    Answers answers = needed();
    try (var stream =
        new RevisionStream(
            channels,
            questions.member(),
            last,
            LARGEST_REVISION,
            answers,
            InstantSource.system())) {
      Stopwatch unconfirmed = Stopwatch.createStarted();
      Stopwatch silent = Stopwatch.createStarted();
      while (!backlog.isFull() && answers == needed()) {
        for (Revision revision : stream.next(CONFIRM_EVERY)) {
          take(revision, questions);
          silent.reset().start();
        }
        if (unconfirmed.elapsed().compareTo(CONFIRM_EVERY) >= 0) {
          if (confirm(questions) <= last) {
            silent.reset().start();
            trouble = Optional.empty();
          } else if (silent.elapsed().compareTo(longestSilence) > 0) {
            throw stalled(questions.member(), answers);
          }
          confirmed.run();
          unconfirmed.reset().start();
        }
      }
    } catch (RevisionStream.NeedsFragments e) {
      long sent = Math.min(confirm(questions), last + RevisionStream.REVISIONS_AT_ONCE);
      fragmentsUntil = Math.max(sent, last + 1);
    } catch (RevisionStream.Unavailable e) {
      throw new Ended(String.valueOf(e.getMessage()));
    }
  }

  /**
   * The watch has its own connection, which a firewall may have dropped without a word. If
   * fragments stall twice in one place, etcd is at work on them, and each member would be.
   */
  private PortFailure stalled(MemberEndpoint member, Answers answers) throws Ended {
    if (answers == Answers.IN_FRAGMENTS) {
      if (fragmentsStalledAt == last) {
        throw new Ended("etcd takes too long to send the changes after revision " + last);
      }
      fragmentsStalledAt = last;
    }
    return new PortFailure("watch " + member.name(), "it brings no revision after " + last);
  }

  /** Returns the revision that the cluster has. */
  private long confirm(MemberRevisions questions) throws Ended {
    Instant asked = Instant.now();
    MemberRevisions.Confirmed answer = questions.confirmed();
    if (!answer.cluster().equals(clusterId)) {
      throw new PortFailure("follow " + questions.member().name(), "it belongs to another cluster");
    }
    if (answer.revision() < last) {
      throw new Ended(
          "the cluster went back from revision %d to %d".formatted(last, answer.revision()));
    }
    inBucket
        .filter(end -> end.number() > last && end.number() <= answer.revision())
        .ifPresent(this::skipTo);
    inBucket = Optional.empty();
    if (asked.isAfter(leasesDue)) {
      ttls.search(questions, backlog);
      leasesDue = asked.plus(every);
    }
    backlog.confirm(answer.revision(), asked);
    if (asked.isAfter(usersDue)) {
      revisionOfUsers = OptionalLong.of(questions.revisionOfUsers());
      usersDue = asked.plus(USERS_EVERY);
    }
    return answer.revision();
  }

  private void skipTo(Revision stored) {
    last = stored.number();
    lastRevision = Optional.of(stored);
    backlog.skipTo(last);
  }

  private void take(Revision revision, MemberRevisions questions) throws Ended {
    if (revision.number() == last) {
      if (lastRevision
          .filter(before -> !Set.copyOf(before.changes()).containsAll(revision.changes()))
          .isPresent()) {
        throw new Ended("the cluster has another revision %d than before".formatted(last));
      }
      return;
    }
    if (revision.number() != last + 1) {
      throw new Ended("revision %d came after %d".formatted(revision.number(), last));
    }
    if (Segment.weight(revision) > Segment.MOST_BYTES / 2) {
      throw new Ended("revision %d has too many changes".formatted(revision.number()));
    }
    backlog.add(revision, ttls.of(revision, questions));
    last = revision.number();
    lastRevision = Optional.of(revision);
    trouble = Optional.empty();
  }
}
