package dev.requorum.core.internal.plan;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Uses the newest usable backup once no member has its data. A member's volume is newer than any
 * backup, so no such volume may be left, unless its database is shown to be damaged or missing.
 */
public final class LastBackup {

  private LastBackup() {}

  /** Whether a backup exists, and no member has its data. */
  public static boolean isThere(Situation now) {
    return now.noneHasData() && newest(now).isPresent();
  }

  /** Whether a backup exists that no rebuild after this loss found unusable. */
  public static boolean isUsable(Situation now) {
    return newest(now).filter(backup -> !isUnusable(backup, now)).isPresent();
  }

  /** The name under which a copy of the chosen backup may be found. */
  public static Optional<String> copy(Situation now) {
    return chosen(now).flatMap(Remains::copy);
  }

  /** The chosen backup as it was taken, if a restore replays a log onto it. */
  public static Optional<LogBase> baseOfLog(Situation now) {
    return chosen(now).flatMap(Remains::baseOfLog);
  }

  /** Whether the data of the chosen backup is in doubt. */
  static boolean mayBeWrong(Situation now) {
    return chosen(now).filter(Remains::mayBeWrong).isPresent();
  }

  static Optional<Backup> newest(Situation now) {
    return chosen(now).flatMap(Remains::backup);
  }

  /** The remains with the newest usable backup. If none is usable, with the one tried last. */
  static Optional<Remains> chosen(Situation now) {
    return now.seen().remains().value().map(newest -> chosen(newest, now));
  }

  private static Remains chosen(Remains remains, Situation now) {
    return remains
        .backup()
        .filter(backup -> isUnusable(backup, now))
        .flatMap(any -> remains.earlier())
        .map(earlier -> chosen(earlier, now))
        .orElse(remains);
  }

  private static boolean isUnusable(Backup backup, Situation now) {
    return now.record().ongoing().filter(incident -> incident.isUnusable(backup)).isPresent();
  }

  /** Why the cluster is not rebuilt from it; empty if it may be. */
  public static Optional<NextStep> obstacle(Situation now) {
    WorkloadView workload = now.workload();
    Fact<Remains> remains = now.seen().remains();
    Optional<NextStep> uncertain =
        Plan.unreadable(
                "What is left of the cluster", workload.volumes(), workload.nodes(), remains)
            .or(() -> Plan.unreachable(now, voter -> !onlyCrashes(voter, now)));
    if (uncertain.isPresent()) {
      return uncertain;
    }
    if (!now.noneHasData()) {
      return fresher("A member has its data again, which is newer than any backup");
    }
    if (newest(now).isEmpty()) {
      return Plan.blocked(Reason.NO_SURVIVOR, Words.noSurvivor());
    }
    Optional<String> volume = left(now, usable(remains.value().orElseThrow().volumes(), now));
    return volume.isEmpty()
        ? Optional.empty()
        : fresher(
            "The last backup is older than PersistentVolume %s, which a member had. Bring it back with a claim for that member, or if its data is lost, annotate it with %s=true"
                .formatted(volume.get(), Remains.DATA_LOST));
  }

  /**
   * Whether a container runs that is about to crash, and no other voter in a pod may be alive. A
   * voter outside of the pods counts as alive for that moment.
   */
  public static boolean awaitsCrash(Situation now) {
    List<Voter> inPods =
        now.assessment().missing(Missing.UNREACHABLE).stream()
            .filter(voter -> now.seen().goal().cluster().ordinalOf(voter.name()).isPresent())
            .toList();
    return !inPods.isEmpty() && inPods.stream().allMatch(voter -> onlyCrashes(voter, now));
  }

  /** Its container runs for a moment at each start. */
  private static boolean onlyCrashes(Voter voter, Situation now) {
    return now.disks().unusableVolume(voter).isPresent()
        && WhyMissing.silentNode(voter.name(), now.known().member(voter.id()), now.workload())
            .isEmpty();
  }

  /** Leaves out the volumes whose data cannot be used, under each claim that they had. */
  static Map<String, String> usable(Map<String, String> volumes, Situation now) {
    Map<String, String> usable = new HashMap<>(volumes);
    now.assessment().voters().stream()
        .flatMap(voter -> now.disks().unusableVolume(voter).stream())
        .map(volumes::get)
        .forEach(name -> usable.values().removeIf(other -> other.equals(name)));
    return usable;
  }

  /**
   * Why a rebuild from this plan's backup does not continue, before anything was started from it.
   */
  public static Optional<NextStep> obstacle(RecoveryPlan plan, Situation now) {
    Optional<NextStep> obstacle = obstacle(now);
    Optional<Backup> best =
        now.record().ongoing().flatMap(Incident::omittedLog).isPresent()
            ? baseOfLog(now).map(LogBase::backup)
            : newest(now);
    return obstacle.isPresent() || best.equals(plan.backup())
        ? obstacle
        : fresher("By now there is newer data: " + newest(now).orElseThrow().inWords());
  }

  /**
   * Finds a remaining volume of a member, including learners and members that were passed over. If
   * a voter's volume is unknown, any volume counts.
   */
  private static Optional<String> left(Situation now, Map<String, String> volumes) {
    RecoveryRecord record = now.record();
    List<KnownMember> members =
        record.lastKnown().members().stream()
            .filter(one -> now.seen().goal().cluster().ordinalOf(one.name()).isPresent())
            .toList();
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

  /** Blocks if another etcd answers in the pod that is to get the backup: its claim has data. */
  static Optional<NextStep> occupied(Situation now) {
    String pod = recipient(now.seen(), now.assessment()).name();
    return now.seen()
        .etcd()
        .status(pod)
        .map(other -> "Not restoring the backup to %s: %s".formatted(pod, Words.impostor(other)))
        .flatMap(message -> Plan.blocked(Reason.SURVIVOR_NOT_HEALTHY, message));
  }

  /** The member that gets the data of the backup: the one with the lowest ordinal. */
  static Recipient recipient(Observation seen, Assessment loss) {
    Voter first = Collections.min(loss.voters(), Comparator.comparing(one -> ordinal(seen, one)));
    return new Recipient(first.id(), first.name(), ordinal(seen, first));
  }

  private static int ordinal(Observation seen, Voter voter) {
    return seen.goal().cluster().ordinalOf(voter.name()).orElse(Integer.MAX_VALUE);
  }

  private static Optional<NextStep> fresher(String message) {
    return Plan.blocked(Reason.FRESHER_VOLUME, message);
  }
}
