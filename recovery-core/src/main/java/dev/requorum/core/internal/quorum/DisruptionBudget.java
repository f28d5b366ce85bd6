package dev.requorum.core.internal.quorum;

import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import java.util.List;

/** How many members evictions must leave running, such as those of {@code kubectl drain}. */
public final class DisruptionBudget {

  private DisruptionBudget() {}

  /**
   * Returns a majority for a healthy cluster, so that nodes can be drained one at a time. Returns
   * all members while an incident is open, the quorum is uncertain, or a member is not promoted
   * yet. Otherwise, if members are missing, returns all others. Returns 0 for a single member, or
   * its node could never be drained.
   *
   * @param size the size in the manifest
   * @param incident whether an incident is open
   */
  public static int minAvailable(int size, Assessment seen, boolean incident) {
    int voters = seen.voters().size();
    int members = all(size, seen);
    if (members == 1) {
      return 0;
    }
    if (incident || seen.verdict() != Verdict.QUORATE || voters < members) {
      return members;
    }
    int missing = seen.missing().size();
    return missing == 0 ? QuorumRule.majority(members) : members - missing;
  }

  /** Allows no eviction, not even of a single member. */
  public static int all(int size, Assessment seen) {
    int listed = seen.members().map(List::size).orElse(0);
    return Math.max(size, Math.max(seen.voters().size(), listed));
  }
}
