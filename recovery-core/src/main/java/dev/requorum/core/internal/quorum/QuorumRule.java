package dev.requorum.core.internal.quorum;

import dev.requorum.core.quorum.CanVote;
import java.util.Collection;

/** The arithmetic of a majority, with unknowns. */
public final class QuorumRule {

  private QuorumRule() {}

  public static int majority(int voters) {
    return voters / 2 + 1;
  }

  /**
   * Whether so many of the known voters may have a quorum. Half of them are enough, because a voter
   * may have been removed or a learner promoted since the last look.
   */
  public static boolean mayBeMajority(long some, int voters) {
    return some >= majority(voters - 1);
  }

  /**
   * True if no majority can exist, whatever the unknown ones turn out to be. False for no voters at
   * all: nothing is known then.
   */
  public static boolean majorityImpossible(Collection<CanVote> voters) {
    long missing = voters.stream().filter(vote -> vote == CanVote.NO).count();
    return !voters.isEmpty() && voters.size() - missing < majority(voters.size());
  }

  /** True if a majority is up, whatever the unknown ones turn out to be. */
  public static boolean majorityUp(Collection<CanVote> voters) {
    long up = voters.stream().filter(vote -> vote == CanVote.YES).count();
    return up >= majority(voters.size());
  }
}
