package dev.requorum.core.bootstrap;

import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.MemberId;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells whether disks can be of one history. After any crash, each majority that can elect a leader
 * has all committed entries, and knows the term of each entry. Copies that were made one after the
 * other need not. A leader of theirs would write other entries in the same places, and the members
 * would differ without an error.
 *
 * @param disks those with a whole WAL and database
 */
record OneHistory(List<FoundData> disks) {

  boolean holds() {
    return disks.stream()
        .noneMatch(later -> disks.stream().anyMatch(candidate -> overrules(candidate, later)));
  }

  private boolean overrules(FoundData candidate, FoundData later) {
    LogPosition last = last(candidate);
    boolean lacksCommitted =
        last.index() < later.commit()
            || last.compareTo(
                    later.content().flatMap(DiskContent::database).orElseThrow().applied())
                < 0;
    return (lacksCommitted && wins(candidate, voter -> true))
        || wins(candidate, voter -> voter.term() < last(later).term());
  }

  /** Whether a majority of such voters, among them the candidate, would vote for it. */
  private boolean wins(FoundData candidate, Predicate<FoundData> such) {
    List<MemberId> voters = voters(candidate.content().orElseThrow());
    List<FoundData> votes =
        disks.stream()
            .filter(such)
            .filter(one -> voters.contains(owner(one)) && last(one).compareTo(last(candidate)) <= 0)
            .toList();
    return votes.contains(candidate) && votes.size() >= QuorumRule.majority(voters.size());
  }

  /** For a disk with a database. Its WAL knows them better. */
  static List<MemberId> voters(DiskContent disk) {
    return disk.log()
        .flatMap(DiskContent.Log::voters)
        .orElseGet(() -> disk.database().orElseThrow().voters());
  }

  private static MemberId owner(FoundData disk) {
    return disk.content().flatMap(DiskContent::owner).orElseThrow().member();
  }

  private static LogPosition last(FoundData disk) {
    return disk.content().flatMap(DiskContent::log).orElseThrow().last();
  }
}
