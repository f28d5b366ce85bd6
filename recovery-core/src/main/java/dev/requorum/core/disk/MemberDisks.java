package dev.requorum.core.disk;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the readings of one observation say of the members' disks.
 *
 * <p>A reading counts only while no etcd has run on that volume since it was ordered. For an etcd
 * that runs without a quorum, it counts until that sees a leader. Such an etcd may be writing, so
 * its files are never taken for damaged.
 */
public record MemberDisks(Observation seen, RecoveryRecord record) {
  private static final int STAMP_DIGITS = 10;

  /** Changes whenever the member's etcd is seen to have run, or its volume is another one. */
  String stamp(String member) {
    WorkloadView workload = seen.workload();
    String volume =
        workload
            .volume(member)
            .map(
                claim ->
                    "%s %s %s"
                        .formatted(claim.uid(), claim.terminating(), claim.capacity().orElse(0)))
            .orElse("");
    String pod =
        workload
            .pod(member)
            .map(
                own ->
                    "%s %d %s %s"
                        .formatted(own.uid(), own.restarts(), own.running(), own.terminating()))
            .or(
                () ->
                    workload
                        .statefulSet()
                        .value()
                        .flatMap(set -> set)
                        .map(set -> set.uid() + " " + set.generation()))
            .orElse("");
    String answer =
        seen.etcd()
            .status(member)
            .map(
                own ->
                    "%d %d %s".formatted(own.raftTerm(), own.raftIndex(), own.leader().isPresent()))
            .orElse("");
    String facts =
        String.join(
            "\n", member, record.lastKnown().dataDirectory().orElse(""), volume, pod, answer);
    return Sha256.shortened(facts, STAMP_DIGITS);
  }

  /** The reading that counts, under way or finished. */
  Optional<DiskReading> reading(String member) {
    return seen.disks().value().orElse(List.of()).stream()
        .filter(one -> one.member().equals(member) && one.stamp().equals(stamp(member)))
        .findAny();
  }

  /** The members whose disk is being read. It may be any of them if the readings are unknown. */
  public List<String> beingRead() {
    return record.lastKnown().members().stream()
        .map(KnownMember::name)
        .filter(
            name ->
                !seen.disks().isKnown()
                    || reading(name).filter(one -> one.result().isEmpty()).isPresent())
        .sorted()
        .toList();
  }

  /** What is on the member's disk; empty if that is unknown, or is the data of another member. */
  public Optional<DiskContent> of(MemberId id) {
    return record.lastKnown().member(id).flatMap(this::found).filter(disk -> isOwn(disk, id));
  }

  private Optional<DiskContent> found(KnownMember member) {
    boolean runs = seen.workload().pod(member.name()).filter(PodView::running).isPresent();
    return reading(member.name())
        .flatMap(DiskReading::result)
        .flatMap(Fact::value)
        .filter(disk -> !runs || disk.state() == DiskContent.State.WHOLE);
  }

  /** Without the WAL, only the member list in a database tells whose data it is. */
  private boolean isOwn(DiskContent disk, MemberId id) {
    return disk.owner()
        .map(
            owner ->
                owner.member().equals(id)
                    && record.lastKnown().clusterId().equals(Optional.of(owner.cluster())))
        .or(() -> disk.database().map(database -> database.voters().contains(id)))
        .orElse(true);
  }

  /** Whether the member's disk is shown to be damaged or empty, so that it cannot come back. */
  public boolean isDamaged(MemberId id) {
    return of(id).filter(disk -> disk.state() != DiskContent.State.WHOLE).isPresent();
  }

  /**
   * The member's claim, if no rebuild can use its data. A rebuild stops the members, which ends
   * their readings. So its plan counts until there is a new reading, or the member runs.
   */
  public Optional<String> unusableVolume(Voter voter) {
    List<String> planned =
        record
            .ongoing()
            .filter(incident -> incident.phase() == Phase.REBUILDING)
            .flatMap(Incident::plan)
            .map(RecoveryPlan::unusableVolumes)
            .orElse(List.of());
    return seen.workload()
        .volume(voter.name())
        .map(VolumeView::uid)
        .filter(claim -> !voter.isUp() && !voter.awaitsLeader())
        .filter(
            claim ->
                of(voter.id())
                    .map(disk -> disk.database().isEmpty())
                    .orElseGet(() -> planned.contains(claim)));
  }

  /** Whether the member's disk is shown to have no database of its own. */
  public boolean lacksItsDatabase(MemberId id) {
    return record
        .lastKnown()
        .member(id)
        .flatMap(this::found)
        .filter(disk -> !isOwn(disk, id) || disk.database().isEmpty())
        .isPresent();
  }

  /** Whether each voter has lost its volume, or has one that cannot be used. */
  public boolean noneHasData(Assessment assessment) {
    return !assessment.voters().isEmpty()
        && assessment.voters().stream()
            .allMatch(voter -> voter.isMissing(Missing.GONE) || unusableVolume(voter).isPresent());
  }

  /** What is known of the member's disk, for a human; empty if it has no reading. */
  public Optional<String> describe(MemberId id) {
    return record
        .lastKnown()
        .member(id)
        .flatMap(member -> reading(member.name()).map(one -> describe(member, one)));
  }

  private String describe(KnownMember member, DiskReading reading) {
    if (reading.result().isEmpty()) {
      return "is being read";
    }
    return found(member)
        .map(disk -> DiskWords.of(disk, isOwn(disk, member.id())))
        .orElseGet(() -> "is unknown: " + reading.result().get().why().orElse("its etcd uses it"));
  }

  /**
   * Whether the member's disk is whole, and has the latest log of a majority of the voters. Such a
   * log could have won an election, so it has every entry that was ever committed, unless a rebuilt
   * cluster has served since.
   */
  public boolean hasAllAcknowledged(MemberId member) {
    return !rebuildMayHaveServed()
        && of(member)
            .filter(own -> own.state() == DiskContent.State.WHOLE)
            .filter(this::isBestOfMajority)
            .isPresent();
  }

  /** The record does not say whether a survivor was lost before or after its start. */
  private boolean rebuildMayHaveServed() {
    Optional<Instant> loss = record.incident().map(Incident::detectedAt);
    return record.history().stream()
        .filter(one -> loss.equals(Optional.of(one.detectedAt())))
        .anyMatch(one -> one.reason() == Reason.SURVIVOR_LOST && one.restore().isPresent());
  }

  private boolean isBestOfMajority(DiskContent own) {
    DiskContent.Log log = own.log().orElseThrow();
    List<MemberId> voters = own.database().orElseThrow().voters();
    long noLater =
        voters.stream()
            .flatMap(id -> of(id).flatMap(DiskContent::log).stream())
            .filter(other -> other.last().compareTo(log.last()) <= 0)
            .count();
    return !log.changesMembership() && noLater >= QuorumRule.majority(voters.size());
  }
}
