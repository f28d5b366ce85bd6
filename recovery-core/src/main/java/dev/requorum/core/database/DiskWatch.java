package dev.requorum.core.database;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.disk.DiskMetrics;
import dev.requorum.ports.disk.DiskTimes;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.Membership;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Measures the disks of one cluster, and moves the leadership as {@link DiskSpeeds} decides. It
 * starts no thread. Call it from one thread at a time.
 */
public final class DiskWatch {
  private final DiskMetrics metrics;
  private final Membership membership;
  private final Duration interval;
  private DiskSpeeds known;

  /** The voters are asked once in each interval, from {@code now} on. */
  public DiskWatch(DiskMetrics metrics, Membership membership, Duration interval, Instant now) {
    this.metrics = metrics;
    this.membership = membership;
    this.interval = interval;
    this.known = DiskSpeeds.asOf(now);
  }

  /** Asks the voters of a calm cluster if it is time. After one that fails, it asks no others. */
  public DiskSpeeds measure(Turn turn) {
    Instant now = turn.observation().at();
    if (turn.isCalm() && Elapsed.atLeast(interval, known.askedAt(), now)) {
      Map<MemberId, DiskTimes> answers = new HashMap<>();
      for (Voter voter : turn.assessment().up()) {
        Optional<DiskTimes> times = metrics.times(endpoint(turn, voter.id())).value();
        if (times.isEmpty()) {
          break;
        }
        answers.put(voter.id(), times.get());
      }
      known = known.after(answers, now);
    }
    return known;
  }

  /** Moves the leadership away from a slow disk if that is due, and returns to whom. */
  public Optional<MemberId> moveLeader(Turn turn) {
    Optional<MemberId> successor = known.successor(turn);
    if (successor.isEmpty()) {
      return Optional.empty();
    }
    known = known.moved(turn.observation().at());
    MemberEndpoint leader = endpoint(turn, turn.assessment().leader().orElseThrow());
    return membership.moveLeader(leader, successor.get()).isDone() ? successor : Optional.empty();
  }

  private static MemberEndpoint endpoint(Turn turn, MemberId voter) {
    return turn.observation()
        .etcd()
        .answer(turn.assessment().voter(voter).orElseThrow().name())
        .orElseThrow()
        .endpoint();
  }
}
