package dev.requorum.core.disk;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the readings of one observation say of the members' disks.
 *
 * <p>A reading counts only while no etcd has run on that volume since it was ordered. For an etcd
 * that runs without a quorum, it counts until that sees a leader. Such an etcd may be writing, so
 * its files are never taken for damaged.
 */
public record MemberDisks(Observation seen, RecoveryRecord record) {
  private static final int STAMP_DIGITS = 10;

  /** How etcd panics when its leader remembers more of its log than it has. */
  private static final Pattern LOG_TOO_SHORT =
      Pattern.compile("tocommit\\(\\d+\\) is out of range");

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
    String facts = String.join("\n", member, directory(member).orElse(""), volume, pod, answer);
    return Sha256.shortened(facts, STAMP_DIGITS);
  }

  /** The directory that a reading of this member is about. */
  Optional<String> directory(String member) {
    return newDirectory(member).or(record.lastKnown()::dataDirectory);
  }

  /** Empty unless it is the survivor of a rebuild after the point of no return, and has a pod. */
  Optional<String> newDirectory(String member) {
    return record
        .incident()
        .filter(one -> one.phase() == Phase.REBUILDING && one.noReturnAt().isPresent())
        .filter(one -> one.survivor().orElseThrow().name().equals(member))
        .filter(any -> seen.workload().pod(member).isPresent())
        .flatMap(Incident::newDirectory);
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

  /** When the readings that are under way were ordered. A time in the future says nothing. */
  public Stream<Instant> starts() {
    return beingRead().stream()
        .flatMap(name -> reading(name).flatMap(DiskReading::started).stream())
        .filter(start -> !start.isAfter(seen.at()));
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

  /** What is wrong with the survivor's new directory, whichever id it has there. */
  public Optional<String> damageOfNewDirectory(MemberId survivor) {
    return record
        .lastKnown()
        .member(survivor)
        .filter(member -> newDirectory(member.name()).isPresent())
        .flatMap(this::found)
        .filter(disk -> !disk.state().equals(DiskContent.State.WHOLE))
        .map(DiskWords::state);
  }

  /**
   * Whether the member's disk lacks what it once had, by its reading or by the last words of its
   * etcd.
   */
  public boolean wentBackInTime(MemberId id) {
    return record
        .lastKnown()
        .member(id)
        .filter(
            member ->
                of(id).stream()
                    .flatMapToLong(disk -> disk.highestRevision().stream())
                    .anyMatch(
                        highest ->
                            highest < member.revision()
                                || LOG_TOO_SHORT
                                    .matcher(seen.workload().whyDown(member.name()))
                                    .find()))
        .isPresent();
  }

  /** Whether the member's disk has the data of a member that has left this cluster. */
  public boolean hasDataOfFormerMember(MemberId id) {
    LastKnown known = record.lastKnown();
    return known
        .member(id)
        .flatMap(this::found)
        .flatMap(DiskContent::owner)
        .filter(
            owner ->
                known.clusterId().equals(Optional.of(owner.cluster()))
                    && known.member(owner.member()).isEmpty())
        .isPresent();
  }

  /** Whether the member's etcd has ended on its disk, and does not run. */
  public boolean crashes(MemberId id) {
    return record
        .lastKnown()
        .member(id)
        .flatMap(member -> seen.workload().pod(member.name()))
        .filter(PodView::hasCrashed)
        .isPresent();
  }

  /** Whether the WAL on the member's disk has a voter that is not on record in any role. */
  public boolean listsUnknownVoter(MemberId id) {
    return of(id)
        .flatMap(DiskContent::log)
        .flatMap(DiskContent.Log::voters)
        .orElse(List.of())
        .stream()
        .anyMatch(voter -> record.lastKnown().member(voter).isEmpty());
  }

  /**
   * Whether neither its own database nor the latest log lists the member as a voter. It is still on
   * record if the answer to its removal was lost. The database alone does not tell, because that of
   * a new voter may not list it yet.
   */
  public boolean hasAppliedItsRemoval(MemberId id, Assessment assessment) {
    Optional<List<MemberId>> byItself =
        of(id).flatMap(DiskContent::database).map(DiskContent.Database::voters);
    Optional<List<MemberId>> byLatestLog =
        assessment.voters().stream()
            .flatMap(voter -> of(voter.id()).flatMap(DiskContent::log).stream())
            .max(Comparator.comparing(DiskContent.Log::last))
            .flatMap(DiskContent.Log::voters);
    return Stream.of(byItself, byLatestLog)
        .allMatch(listed -> listed.filter(ids -> !ids.contains(id)).isPresent());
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
        .filter(claim -> !voter.runs())
        .filter(
            claim ->
                of(voter.id())
                    .map(disk -> disk.database().isEmpty())
                    .orElseGet(() -> planned.contains(claim)));
  }

  /**
   * Whether the voter's etcd runs, and a reading has found none of its files on its claim. Then
   * only that pod has its data.
   */
  public boolean runsOnOtherFiles(Voter voter) {
    return voter.runs()
        && newDirectory(voter.name()).isEmpty()
        && reading(voter.name())
            .flatMap(DiskReading::result)
            .flatMap(Fact::value)
            .filter(
                disk ->
                    disk.state() == DiskContent.State.EMPTY
                        || (disk.state() == DiskContent.State.WHOLE && !isOwn(disk, voter.id())))
            .isPresent();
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

  /**
   * Whether each voter has lost its volume, has one that cannot be used, or runs in no pod of the
   * cluster.
   */
  public boolean noneHasData(Assessment assessment) {
    return !assessment.voters().isEmpty()
        && assessment.voters().stream()
            .allMatch(
                voter ->
                    voter.isMissing(Missing.GONE)
                        || unusableVolume(voter).isPresent()
                        || (voter.isMissing(Missing.DOWN)
                            && seen.goal().cluster().ordinalOf(voter.name()).isEmpty()));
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
        .map(disk -> DiskWords.of(state(member.id(), disk), disk, isOwn(disk, member.id())))
        .orElseGet(() -> "is unknown: " + reading.result().get().why().orElse("its etcd uses it"));
  }

  /** A reading can miss damage, so it does not outweigh an etcd that fails on the same files. */
  private String state(MemberId id, DiskContent disk) {
    if (wentBackInTime(id)) {
      return DiskWords.WENT_BACK;
    }
    return disk.state() == DiskContent.State.WHOLE && crashes(id)
        ? "shows no damage, but etcd crashes, so it may have some"
        : DiskWords.state(disk);
  }

  /** Whether the disks prove that this one has every entry that was ever committed. */
  public boolean hasAllAcknowledged(MemberId member) {
    return new MajorityProof(this, record).holdsFor(member);
  }
}
