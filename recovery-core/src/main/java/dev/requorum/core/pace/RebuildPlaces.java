package dev.requorum.core.pace;

import dev.requorum.ports.ClusterRef;
import java.time.Instant;
import java.util.OptionalInt;

/** Lets only some clusters be rebuilt at the same time. {@link RebuildQueue} decides which. */
@FunctionalInterface
public interface RebuildPlaces {

  /**
   * Takes a place for a cluster whose members are stopped, and whose new directory would be begun
   * in this turn. A cluster that gets none asks again after {@link RebuildQueue#ASK_AGAIN}.
   *
   * @param lostAt when the loss was first seen
   * @return how many other clusters wait before this one; empty if its rebuild may go on
   */
  OptionalInt take(ClusterRef cluster, Instant lostAt);

  /**
   * Whether a cluster may add a learner in this turn, as a {@link LearnerQueue} decides. A cluster
   * that may not asks again after {@link RebuildQueue#ASK_AGAIN}.
   */
  default boolean mayAddLearner(ClusterRef cluster) {
    return true;
  }
}
