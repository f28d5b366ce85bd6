package dev.requorum.ports.etcd;

import dev.requorum.ports.Additions;
import dev.requorum.ports.Fact;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What one member says of itself (etcd's {@code Maintenance.Status}, which needs no quorum).
 *
 * @param raftTerm of the last entry that it applied, and not the term in which it last voted
 * @param leader whom this member takes for the leader; empty if it knows none. One member's word,
 *     possibly stale.
 * @param raftIndex the committed raft index as this member knows it
 * @param revision the newest revision in this member's store
 * @param dbSize bytes
 * @param errors etcd's own complaints, such as "etcdserver: no leader"; the alarms of all members
 *     are among them
 * @param dbSizeInUse the bytes of the database that are not free. etcd counts them only when it
 *     writes
 * @param hash of all its data. A probe asks for it only if the member {@link #suspectsCorruption}
 * @param additions holds {@link #downgrade}
 */
public record MemberStatus(
    MemberId id,
    ClusterId clusterId,
    Optional<MemberId> leader,
    long raftTerm,
    long raftIndex,
    long raftAppliedIndex,
    long revision,
    boolean learner,
    String version,
    long dbSize,
    List<String> errors,
    long dbSizeInUse,
    Fact<DataHash> hash,
    Additions additions) {

  private static final Fact<DataHash> NOT_ASKED = Fact.unknown("it was not asked for a hash");

  private static final Additions.Key<DowngradeStatus> DOWNGRADE =
      new Additions.Key<>("downgrade", DowngradeStatus.class);

  /** Without additions. */
  public MemberStatus(
      MemberId id,
      ClusterId clusterId,
      Optional<MemberId> leader,
      long raftTerm,
      long raftIndex,
      long raftAppliedIndex,
      long revision,
      boolean learner,
      String version,
      long dbSize,
      List<String> errors,
      long dbSizeInUse,
      Fact<DataHash> hash) {
    this(
        id,
        clusterId,
        leader,
        raftTerm,
        raftIndex,
        raftAppliedIndex,
        revision,
        learner,
        version,
        dbSize,
        errors,
        dbSizeInUse,
        hash,
        Additions.none());
  }

  /** Without a hash. */
  public MemberStatus(
      MemberId id,
      ClusterId clusterId,
      Optional<MemberId> leader,
      long raftTerm,
      long raftIndex,
      long raftAppliedIndex,
      long revision,
      boolean learner,
      String version,
      long dbSize,
      List<String> errors,
      long dbSizeInUse) {
    this(
        id,
        clusterId,
        leader,
        raftTerm,
        raftIndex,
        raftAppliedIndex,
        revision,
        learner,
        version,
        dbSize,
        errors,
        dbSizeInUse,
        NOT_ASKED);
  }

  /** With a database that has no free space. */
  public MemberStatus(
      MemberId id,
      ClusterId clusterId,
      Optional<MemberId> leader,
      long raftTerm,
      long raftIndex,
      long raftAppliedIndex,
      long revision,
      boolean learner,
      String version,
      long dbSize,
      List<String> errors) {
    this(
        id,
        clusterId,
        leader,
        raftTerm,
        raftIndex,
        raftAppliedIndex,
        revision,
        learner,
        version,
        dbSize,
        errors,
        dbSize);
  }

  /** Who has seen more of the cluster's history: the freshest comes last. */
  public static final Comparator<MemberStatus> FRESHNESS =
      Comparator.comparingLong(MemberStatus::raftTerm)
          .thenComparingLong(MemberStatus::raftIndex)
          .thenComparingLong(MemberStatus::revision);

  public MemberStatus {
    errors = List.copyOf(errors);
  }

  /** The alarms of all members that are on, as far as this one knows. */
  public List<Alarm> alarms() {
    return errors.stream().map(Alarm::of).flatMap(Optional::stream).toList();
  }

  /** Returns a copy with this hash. */
  public MemberStatus with(Fact<DataHash> ofData) {
    return new MemberStatus(
        id,
        clusterId,
        leader,
        raftTerm,
        raftIndex,
        raftAppliedIndex,
        revision,
        learner,
        version,
        dbSize,
        errors,
        dbSizeInUse,
        ofData,
        additions);
  }

  /** Empty if the member does not tell, as in etcd 3.5. */
  public Optional<DowngradeStatus> downgrade() {
    return additions.get(DOWNGRADE);
  }

  public MemberStatus withDowngrade(Optional<DowngradeStatus> said) {
    return new MemberStatus(
        id,
        clusterId,
        leader,
        raftTerm,
        raftIndex,
        raftAppliedIndex,
        revision,
        learner,
        version,
        dbSize,
        errors,
        dbSizeInUse,
        hash,
        additions.with(DOWNGRADE, said));
  }

  /**
   * True if it lists the alarm CORRUPT, of any member. etcd applies no writes from that alarm on,
   * so all sound members that list it have the same hash.
   */
  public boolean suspectsCorruption() {
    return alarms().stream().anyMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT);
  }

  /**
   * True if the alarm CORRUPT names this very member. That is no proof: a corrupt leader names a
   * sound follower.
   */
  public boolean isCorrupt() {
    return alarms().contains(new Alarm(id, Alarm.Kind.CORRUPT));
  }

  public boolean leadsItself() {
    return leader.filter(id::equals).isPresent();
  }
}
