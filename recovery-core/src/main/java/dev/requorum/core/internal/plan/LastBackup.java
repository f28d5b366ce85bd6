package dev.requorum.core.internal.plan;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Unreadable;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Survivor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Uses the newest backup once no member has its data. A member's volume is newer than any backup,
 * so no such volume may be left.
 */
public final class LastBackup {

  private LastBackup() {}

  /** Whether a backup exists, and no member has its data. */
  public static boolean isThere(Observation seen, Assessment loss) {
    return loss.isAllGone() && newest(seen).isPresent();
  }

  static Optional<Backup> newest(Observation seen) {
    return seen.remains().value().flatMap(Remains::backup);
  }

  /** Why the cluster is not rebuilt from it; empty if it may be. */
  public static Optional<NextStep> obstacle(
      Observation seen, Assessment loss, RecoveryRecord record) {
    WorkloadView workload = seen.workload();
    Optional<NextStep> uncertain =
        Unreadable.block(
                "What is left of the cluster", workload.volumes(), workload.nodes(), seen.remains())
            .or(() -> Plan.unreachable(workload, loss, record.lastKnown()));
    if (uncertain.isPresent()) {
      return uncertain;
    }
    if (!loss.isAllGone()) {
      return block(
          Reason.FRESHER_VOLUME, "A member has its data again, which is newer than any backup");
    }
    if (newest(seen).isEmpty()) {
      return block(Reason.NO_SURVIVOR, Words.noSurvivor());
    }
    return left(record, seen.remains().value().orElseThrow().volumes())
        .flatMap(
            volume ->
                block(
                    Reason.FRESHER_VOLUME,
                    "The last backup is older than PersistentVolume %s, which a member had. Bring it back with a claim for that member, or delete it with its claim if the data is lost"
                        .formatted(volume)));
  }

  /**
   * Why a rebuild from this plan's backup does not continue, before anything was started from it.
   */
  public static Optional<NextStep> obstacle(
      RecoveryPlan plan, Observation seen, Assessment loss, RecoveryRecord record) {
    Optional<Backup> newer = newest(seen).filter(one -> !plan.backup().equals(Optional.of(one)));
    Optional<NextStep> obstacle = obstacle(seen, loss, record);
    return obstacle.isPresent() || newer.isEmpty()
        ? obstacle
        : block(
            Reason.FRESHER_VOLUME, "By now there is a newer backup, of " + newer.get().takenAt());
  }

  /**
   * Finds a remaining volume of a member, including learners and members that were passed over. If
   * a voter's volume is unknown, any volume counts.
   */
  private static Optional<String> left(RecoveryRecord record, Map<String, String> volumes) {
    List<KnownMember> members = record.lastKnown().members();
    boolean anyUnknown =
        members.stream().anyMatch(one -> !one.learner() && one.volumeUid().isEmpty());
    Stream<String> had =
        Stream.concat(
            members.stream().flatMap(one -> one.volumeUid().stream()),
            record.volumesToKeep().stream());
    return (anyUnknown ? volumes.keySet().stream() : had)
        .flatMap(claim -> Optional.ofNullable(volumes.get(claim)).stream())
        .findFirst();
  }

  /**
   * A volume that may have later writes, although no member was last seen with it: that of a former
   * member, or of a learner that never answered. A volume that took the place of a member's lost
   * one is empty, because of the seal.
   */
  static Optional<String> doubtfulVolume(Observation seen, RecoveryRecord record) {
    Remains remains = seen.remains().value().orElseThrow();
    Set<String> doubtful = new TreeSet<>(remains.usedSince());
    record.lastKnown().members().stream()
        .filter(member -> member.volumeUid().isPresent())
        .flatMap(member -> seen.workload().volume(member.name()).stream())
        .forEach(empty -> doubtful.remove(empty.uid()));
    return doubtful.stream().findFirst().map(remains.volumes()::get);
  }

  /** The member that gets the data of the backup: the one with the lowest ordinal. */
  static Survivor survivor(Observation seen, Assessment loss, Backup backup) {
    Voter first =
        loss.voters().stream()
            .min(Comparator.comparing(voter -> ordinal(seen, voter)))
            .orElseThrow();
    return new Survivor(first.id(), first.name(), ordinal(seen, first), 0, 0, backup.revision());
  }

  private static int ordinal(Observation seen, Voter voter) {
    return seen.goal().cluster().ordinalOf(voter.name()).orElse(Integer.MAX_VALUE);
  }

  private static Optional<NextStep> block(Reason reason, String message) {
    return Optional.of(NextStep.block(reason, message));
  }
}
