package dev.requorum.core.internal.plan;

import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Survivor;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A voter that the cluster can be rebuilt from.
 *
 * @param last the last entry that it is known to have: on its disk, or else by its answer
 * @param suspect the alarm CORRUPT names it, or its data differed from that of the majority
 */
record Candidate(Voter voter, Survivor survivor, LogPosition last, boolean suspect) {
  /** The best comes last. Of equal logs, that of an etcd which runs is known to start. */
  static Comparator<Candidate> rank() {
    return Comparator.comparing((Candidate one) -> !one.suspect)
        .thenComparing(Candidate::last)
        .thenComparing(one -> one.voter.isUp())
        .thenComparing(one -> one.voter.awaitsLeader())
        .thenComparingLong(one -> one.survivor.revision())
        .thenComparingInt(one -> -one.survivor.ordinal());
  }

  /**
   * Empty if the voter has no data that is known to be usable, or runs in no pod of the cluster.
   */
  static Optional<Candidate> of(Voter voter, Situation now) {
    OptionalInt ordinal = now.seen().goal().cluster().ordinalOf(voter.name());
    if (ordinal.isEmpty()
        || MemberVolume.isLost(voter.name(), now.known().member(voter.id()), now.workload())) {
      return Optional.empty();
    }
    Optional<DiskContent> disk = now.disks().of(voter.id());
    boolean suspect =
        now.record().differing().contains(voter.id())
            || voter.status().filter(MemberStatus::isCorrupt).isPresent();
    return (voter.isUp()
            ? answering(voter, ordinal.getAsInt(), now.known())
            : disk.flatMap(own -> read(voter, ordinal.getAsInt(), own)))
        .map(
            survivor ->
                new Candidate(
                    voter,
                    survivor,
                    disk.flatMap(DiskContent::lastUsableEntry)
                        .orElse(new LogPosition(survivor.raftTerm(), survivor.raftIndex())),
                    suspect));
  }

  /** A member may lose its leader before it hears of a promotion that a quorum has confirmed. */
  private static Optional<Survivor> answering(Voter voter, int ordinal, LastKnown known) {
    boolean promoted = known.member(voter.id()).filter(one -> !one.learner()).isPresent();
    return voter
        .status()
        .filter(has -> has.raftIndex() > 0 && has.revision() > 0 && (promoted || !has.learner()))
        .map(
            has ->
                new Survivor(
                    voter.id(),
                    voter.name(),
                    ordinal,
                    has.raftTerm(),
                    has.raftIndex(),
                    has.revision()));
  }

  private static Optional<Survivor> read(Voter voter, int ordinal, DiskContent disk) {
    return disk.lastUsableEntry()
        .filter(last -> last.index() > 0)
        .map(
            last ->
                new Survivor(
                    voter.id(),
                    voter.name(),
                    ordinal,
                    last.term(),
                    last.index(),
                    disk.database().orElseThrow().revision(),
                    Survivor.Basis.LAST_SEEN));
  }
}
