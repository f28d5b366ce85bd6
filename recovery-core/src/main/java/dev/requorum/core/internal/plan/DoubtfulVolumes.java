package dev.requorum.core.internal.plan;

import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the PersistentVolumes that may have later writes than the last backup, by name. */
public final class DoubtfulVolumes {

  private DoubtfulVolumes() {}

  /**
   * Those that are doubtful although no member was last seen with them: that of a former member, or
   * of a learner, which can join on any volume while it has its ticket. A volume that took the
   * place of a voter's lost one is empty, because of the seal, unless another claim had it before.
   */
  static List<String> all(Situation now) {
    Remains remains = LastBackup.chosen(now).orElseThrow();
    Set<String> doubtful = new HashSet<>(remains.usedSince());
    now.known().voters().stream()
        .filter(member -> member.volumeUid().isPresent())
        .flatMap(member -> now.workload().volume(member.name()).stream())
        .filter(claim -> !MemberVolume.wasMadeForAnotherClaim(claim))
        .forEach(empty -> doubtful.remove(empty.uid()));
    return Stream.concat(
            names(doubtful, LastBackup.usable(remains.volumes(), now)),
            withOtherDirectory(remains.backup().orElseThrow(), remains, now))
        .distinct()
        .toList();
  }

  /** A volume that may have later writes if the replay of the log stops early. */
  public static Optional<String> withoutLog(Situation now) {
    Remains remains = LastBackup.chosen(now).orElseGet(Remains::nothing);
    return Stream.concat(
            names(remains.releasedDuringLog(), remains.volumes()),
            remains.baseOfLog().stream()
                .flatMap(base -> withOtherDirectory(base.backup(), remains, now)))
        .findFirst();
  }

  private static Stream<String> names(Set<String> claims, Map<String, String> volumes) {
    return claims.stream().sorted().filter(volumes::containsKey).map(volumes::get);
  }

  /** A volume that was used since the backup, and that no member's claim has now. */
  public static Optional<String> withoutClaim(Situation now) {
    Remains remains = LastBackup.chosen(now).orElseGet(Remains::nothing);
    Set<String> deleted = new HashSet<>(remains.usedSince());
    now.workload()
        .volumes()
        .value()
        .orElse(List.of())
        .forEach(claim -> deleted.remove(claim.uid()));
    return names(deleted, remains.volumes()).findFirst();
  }

  /**
   * A human may find a lost disk, and bind it to a member's claim, while the backup is restored.
   */
  public static List<Doubt> foundSince(RecoveryPlan plan, Situation now) {
    return boundAgain(now)
        .filter(name -> !plan.doubtfulVolumes().contains(name))
        .flatMap(name -> doubtAbout(List.of(name)).stream())
        .toList();
  }

  static Optional<Doubt> doubtAbout(List<String> volumes) {
    String more = volumes.size() > 1 ? " and %d more".formatted(volumes.size() - 1) : "";
    return volumes.stream()
        .findFirst()
        .map(
            first ->
                Doubt.of(
                    "volumes " + volumes,
                    "PersistentVolume %s%s may have later writes than the last backup. To restore the backup anyway, "
                        .formatted(first, more)));
  }

  /** Those that were provisioned for another claim. No rebuild makes such a one. */
  private static Stream<String> boundAgain(Situation now) {
    Remains remains = LastBackup.chosen(now).orElseThrow();
    Map<String, String> volumes = LastBackup.usable(remains.volumes(), now);
    return remains.usedSince().stream()
        .sorted()
        .flatMap(
            claim ->
                Stream.ofNullable(volumes.get(claim))
                    .filter(name -> MemberVolume.wasMadeForAnotherClaim(name, claim)))
        .distinct();
  }

  /**
   * A volume whose data cannot be used may have a directory that a rebuild since the backup has
   * kept or made.
   */
  private static Stream<String> withOtherDirectory(Backup backup, Remains remains, Situation now) {
    List<Incident> since =
        now.record().history().stream().filter(one -> mayFollow(one, backup)).toList();
    return now.known().voters().stream()
        .flatMap(
            member ->
                now
                    .workload()
                    .volume(member.name())
                    .filter(
                        claim ->
                            since.stream()
                                .anyMatch(
                                    one ->
                                        keeps(claim, one)
                                            || Incidents.mayHaveMadeDirectory(one, member.name())))
                    .stream())
        .filter(claim -> !LastBackup.usable(remains.volumes(), now).containsKey(claim.uid()))
        .flatMap(claim -> Optional.ofNullable(remains.volumes().get(claim.uid())).stream());
  }

  /** A clock may have been set back, and not every rebuild raises the revision. */
  private static boolean mayFollow(Incident rebuild, Backup backup) {
    return Revisions.isAhead(rebuild, backup)
        || !lastOnFormerData(rebuild).isBefore(backup.takenAt());
  }

  /** A backup may be of the former data until then: a requested restore stops a live cluster. */
  private static Instant lastOnFormerData(Incident incident) {
    return incident.noReturnAt().orElse(incident.progress().since());
  }

  private static boolean keeps(VolumeView claim, Incident incident) {
    return claim.marks().kept().stream().anyMatch(kept -> kept.incident().equals(incident.id()));
  }
}
