package dev.requorum.core.disk;

import dev.requorum.core.internal.SameLoss;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;

/**
 * Proves that a disk has every acknowledged write: it is whole, and has the latest log of a
 * majority of the voters. Such a log could have won an election.
 *
 * <p>No other witness may contradict that: a list of the voters, a revision that was seen, an etcd
 * that crashes on the disk, or a rebuilt cluster that has served since. And the members must have
 * been seen, because former volumes may be copies of any age.
 */
record MajorityProof(MemberDisks disks, RecoveryRecord record) {

  boolean holdsFor(MemberId member) {
    return record.lastKnown().members().stream().anyMatch(one -> one.seenAt().isPresent())
        && !rebuildMayHaveServed()
        && !disks.crashes(member)
        && disks
            .of(member)
            .filter(own -> own.highestRevision().orElse(-1) >= Revisions.highest(record))
            .filter(this::listsVotersOnRecord)
            .filter(this::isBestOfMajority)
            .isPresent();
  }

  /**
   * Records of earlier releases do not say whether a survivor was lost before or after its start.
   */
  private boolean rebuildMayHaveServed() {
    return SameLoss.earlierIncidents(record)
        .anyMatch(one -> one.reason() == Reason.SURVIVOR_LOST && one.restore().isPresent());
  }

  /** Before 3.5.20, the database goes on listing a promoted member as a learner. */
  private boolean listsVotersOnRecord(DiskContent disk) {
    return disk.log().flatMap(DiskContent.Log::voters).equals(Optional.of(votersOnRecord()))
        && disk.database().stream()
            .allMatch(database -> database.voters().equals(votersOnRecord()));
  }

  private List<MemberId> votersOnRecord() {
    return record.lastKnown().voterIds();
  }

  private boolean isBestOfMajority(DiskContent own) {
    DiskContent.Log log = own.log().orElseThrow();
    List<MemberId> voters = votersOnRecord();
    long noLater =
        voters.stream()
            .filter(id -> !disks.wentBackInTime(id))
            .flatMap(
                id ->
                    disks
                        .of(id)
                        .filter(this::listsVotersOnRecord)
                        .flatMap(DiskContent::log)
                        .stream())
            .filter(other -> other.last().compareTo(log.last()) <= 0)
            .count();
    return !log.changesMembership() && noLater >= QuorumRule.majority(voters.size());
  }
}
