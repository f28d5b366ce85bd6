package dev.requorum.programs.ship;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Iterators;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberCompaction;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.compare.Voters;
import dev.requorum.programs.log.StoredStarts;
import dev.requorum.programs.pod.BackupFailure;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stores the start of a timeline, before any of its revisions. A restore marks its raised revision
 * as compacted. So the link is stored only if the cluster's last compaction is that revision.
 */
final class StartShipper {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Then another pod goes on. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final ShipOrder order;
  private final EtcdChannels channels;
  private volatile Optional<String> trouble = Optional.empty();

  StartShipper(ShipOrder order, EtcdChannels channels) {
    this.order = order;
    this.channels = channels;
  }

  /** Empty unless it is held up. */
  Optional<LogProgress> progress() {
    return trouble.map(
        why ->
            new LogProgress(
                order.after(), Optional.empty(), OptionalLong.empty(), Optional.of(why)));
  }

  /**
   * Returns when the bucket has this start.
   *
   * @throws BackupFailure if the log has ended, or another pod has to go on
   */
  void store(TimelineStart start) throws InterruptedException {
    if (!stored(start).link().equals(start.link())) {
      throw new BackupFailure(
          TaskCommands.LOG_ENDED,
          "the history of the rebuilt cluster does not begin at revision " + order.after());
    }
    trouble = Optional.empty();
  }

  private TimelineStart stored(TimelineStart start) throws InterruptedException {
    Iterator<MemberEndpoint> members =
        Iterators.cycle(Voters.endpoints(order.cluster(), order.members()));
    Stopwatch waited = Stopwatch.createStarted();
    while (waited.elapsed().compareTo(PATIENCE) < 0) {
      try (Bucket bucket = new Bucket(order.destination(), LogShipper.Patience.USUAL.request())) {
        StoredStarts files = new StoredStarts(bucket);
        return files.of(start.timeline()).orElseGet(() -> add(start, files, members.next()));
      } catch (BackupFailure | PortFailure e) {
        trouble = Optional.of(String.valueOf(e.getMessage()));
        Thread.sleep(PAUSE.toMillis());
      }
    }
    throw new BackupFailure(trouble.orElseThrow());
  }

  private TimelineStart add(TimelineStart start, StoredStarts files, MemberEndpoint member) {
    boolean wrong = start.link().filter(link -> link.raisedTo() != compacted(member)).isPresent();
    TimelineStart checked = wrong ? start.withoutLink() : start;
    files.add(checked);
    return checked;
  }

  private long compacted(MemberEndpoint member) {
    FollowedMember.standingIn(order.clusterId(), new MemberRevisions(channels, member));
    return new MemberCompaction(channels, member).revision();
  }
}
