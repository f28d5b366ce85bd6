package dev.requorum.core.pace;

import dev.requorum.ports.ClusterRef;
import java.time.Instant;
import java.util.OptionalInt;

/** Lets only some clusters be rebuilt at the same time. {@link RebuildQueue} decides which. */
@FunctionalInterface
public interface RebuildPlaces {

  /**
   * Takes a place for a cluster whose rebuild would begin in this turn. A cluster that gets none is
   * left as it is, and asks again in its next turn if the quorum is still lost.
   *
   * @param lostAt when the loss was first seen
   * @return how many other clusters wait before this one; empty if its rebuild may begin
   */
  OptionalInt take(ClusterRef cluster, Instant lostAt);
}
