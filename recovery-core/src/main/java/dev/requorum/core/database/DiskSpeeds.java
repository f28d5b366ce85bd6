package dev.requorum.core.database;

import dev.requorum.core.Observation;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.growth.Rollout;
import dev.requorum.ports.disk.DiskTimes;
import dev.requorum.ports.etcd.MemberId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What one process remembers of the speed of a cluster's disks, and what follows from it. It need
 * not be stored: another process measures again.
 *
 * @param counted each voter's times at the beginning of the stretch that is being measured
 * @param speeds in each voter's last stretch
 * @param askedAt when the voters were last asked
 * @param movedAt when the leadership was last moved, or that was tried
 */
public record DiskSpeeds(
    Map<MemberId, DiskTimes> counted,
    Map<MemberId, DiskSpeed> speeds,
    Instant askedAt,
    Instant movedAt) {
  private static final Duration BETWEEN_MOVES = Duration.ofMinutes(10);

  public DiskSpeeds {
    counted = Map.copyOf(counted);
    speeds = Map.copyOf(speeds);
  }

  /** Nothing is known yet. */
  public static DiskSpeeds asOf(Instant now) {
    return new DiskSpeeds(Map.of(), Map.of(), now, Instant.EPOCH);
  }

  /**
   * After these answers. A stretch goes on until it has enough writes, and a voter that did not
   * answer is forgotten.
   */
  public DiskSpeeds after(Map<MemberId, DiskTimes> answers, Instant now) {
    Map<MemberId, DiskTimes> nextCounted = new HashMap<>();
    Map<MemberId, DiskSpeed> nextSpeeds = new HashMap<>();
    answers.forEach(
        (id, times) -> {
          DiskTimes before = counted.getOrDefault(id, times);
          Optional<DiskSpeed> measured = DiskSpeed.of(times.since(before));
          nextCounted.put(id, measured.isPresent() ? times : before);
          measured
              .or(() -> Optional.ofNullable(speeds.get(id)))
              .ifPresent(speed -> nextSpeeds.put(id, speed));
        });
    return new DiskSpeeds(nextCounted, nextSpeeds, now, movedAt);
  }

  public DiskSpeeds moved(Instant now) {
    return new DiskSpeeds(counted, speeds, askedAt, now);
  }

  /**
   * The voter that takes over from a slow leader: the fastest, if it is fast and the cluster is
   * calm.
   */
  public Optional<MemberId> successor(Turn turn) {
    Observation seen = turn.observation();
    boolean slowLeader =
        turn.assessment().leader().map(speeds::get).filter(DiskSpeed::isSlow).isPresent();
    if (!slowLeader
        || !turn.isCalm()
        || seen.at().isBefore(movedAt.plus(BETWEEN_MOVES))
        || Rollout.obstacle(seen, turn.assessment()).isPresent()) {
      return Optional.empty();
    }
    return speeds.entrySet().stream()
        .filter(one -> one.getValue().isFast() && turn.assessment().voter(one.getKey()).isPresent())
        .min(
            Comparator.comparingDouble(
                    (Map.Entry<MemberId, DiskSpeed> one) -> one.getValue().fsync())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey);
  }
}
