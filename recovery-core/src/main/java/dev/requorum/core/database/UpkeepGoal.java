package dev.requorum.core.database;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * What the owner of a cluster asks of the upkeep of its databases.
 *
 * @param window when members may be defragmented unless the database is full; empty for any time
 * @param walFiles how many etcd keeps ({@code --max-wals})
 */
public record UpkeepGoal(boolean enabled, Optional<Window> window, Quota quota, long walFiles) {

  /** At any time, for an etcd with its default options. */
  public static final UpkeepGoal DEFAULT = new UpkeepGoal(true, Optional.empty(), Quota.DEFAULT, 5);

  /** A time of each day, in UTC. It can span midnight. */
  public record Window(LocalTime from, LocalTime until) {

    boolean contains(Instant at) {
      LocalTime now = LocalTime.ofInstant(at, ZoneOffset.UTC);
      return from.isBefore(until)
          ? !now.isBefore(from) && now.isBefore(until)
          : !now.isBefore(from) || now.isBefore(until);
    }
  }
}
