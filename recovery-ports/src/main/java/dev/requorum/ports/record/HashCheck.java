package dev.requorum.ports.record;

import dev.requorum.ports.etcd.MemberId;
import java.time.Instant;
import java.util.List;

/**
 * The last comparison of the voters' hashes.
 *
 * @param complete whether all voters gave a hash of the same revisions. If not, the other
 *     components are those of the comparison before
 * @param voters those that were compared, sorted
 * @param differing those whose data is not that of a majority, sorted; all if there is no majority
 * @param times how many comparisons in a row had this result; 0 if the voters were not compared
 *     since they started on former data
 */
public record HashCheck(
    Instant at, boolean complete, List<MemberId> voters, List<MemberId> differing, int times) {
  public HashCheck {
    voters = voters.stream().sorted().toList();
    differing = differing.stream().sorted().toList();
  }
}
