package dev.requorum.core.internal.plan;

import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryPlan;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The risks for which a rebuild needs an approval in every mode, before it begins. */
record PlanDoubts(RecoveryPlan plan, Situation now) {

  /** Those about a split come first. */
  List<Doubt> all() {
    Stream<Optional<Doubt>> single =
        Stream.of(
            plan.backup().flatMap(this::aboutLoss),
            aboutOutsider(),
            DoubtfulVolumes.doubtAbout(plan.doubtfulVolumes()),
            aboutBackup(),
            plan.backup().flatMap(this::aboutAge),
            aboutSurvivor());
    return Stream.concat(single.flatMap(Optional::stream), aboutNewClaims()).toList();
  }

  /** A backup from after the loss shows that a member was alive then. */
  private Optional<Doubt> aboutLoss(Backup backup) {
    if (!backup.takenAt().isAfter(now.incident().detectedAt())) {
      return Optional.empty();
    }
    return Optional.of(
        new Doubt(
            Reason.MEMBER_UNREACHABLE,
            "alive after the loss",
            "%s at %s, after the loss began, so a member may be alive, and a rebuild could split the cluster. If none is, "
                .formatted(
                    backup.withoutLog().takenAt().isBefore(backup.takenAt())
                        ? "The log saw a quorum"
                        : "A backup was taken",
                    backup.takenAt().truncatedTo(ChronoUnit.SECONDS))));
  }

  /** The fence cannot stop a voter outside of the pods, and nothing is known of its data. */
  private Optional<Doubt> aboutOutsider() {
    ClusterRef cluster = now.seen().goal().cluster();
    boolean unseen =
        now.assessment().voters().size() == 1
            && now.disks().listsUnknownVoter(plan.survivor().id());
    return unseen
            || now.assessment().missing(Missing.DOWN).stream()
                .anyMatch(voter -> cluster.ordinalOf(voter.name()).isEmpty())
        ? Optional.of(
            Doubt.of(
                "voter outside",
                "A voter that was added by hand may have later writes, or even a quorum. Bring it back, or stop it for good and "))
        : Optional.empty();
  }

  private Optional<Doubt> aboutBackup() {
    return plan.backup()
        .filter(any -> LastBackup.mayBeWrong(now))
        .map(
            any ->
                Doubt.of(
                    "unconfirmed backup",
                    "The backup may have wrong data: hashes differed when it was taken, and no majority confirmed it. To restore it anyway, "));
  }

  /** If the backup is old, a human may know a better one. */
  private Optional<Doubt> aboutAge(Backup backup) {
    Duration oldest = now.seen().goal().recovery().maxBackupAge();
    if (!backup.takenAt().plus(oldest).isBefore(now.incident().detectedAt())) {
      return Optional.empty();
    }
    return Optional.of(
        Doubt.of(
            "old backup",
            "The data of %s is older than maxBackupAge allows. To restore that backup anyway%s, "
                .formatted(
                    backup.takenAt().truncatedTo(ChronoUnit.SECONDS),
                    Words.losing(plan, now.record()))));
  }

  /** Without a quorum, no majority can confirm the data that all new members would copy. */
  private Optional<Doubt> aboutSurvivor() {
    boolean alarm = now.assessment().suspectsCorruption();
    if (!alarm && !now.record().differing().contains(plan.survivor().id())) {
      return Optional.empty();
    }
    return Optional.of(
        Doubt.of(
            "unconfirmed survivor",
            "%s, and no majority is left to confirm the data of %s. If that data is right, "
                .formatted(
                    alarm ? "etcd has raised the alarm CORRUPT" : "The voters had different data",
                    plan.survivor().name())));
  }

  /**
   * etcd exits on an empty volume. So if it runs on a new claim, somebody has bound that to former
   * data.
   */
  private Stream<Doubt> aboutNewClaims() {
    return now.assessment().missing(Missing.GONE).stream()
        .map(Voter::name)
        .filter(
            name ->
                now.workload().volume(name).isPresent()
                    && now.seen().etcd().servesPeersOnly(name, now.known().clusterId()))
        .map(
            name ->
                Doubt.of(
                    "new claim of " + name,
                    "%s runs with data of this cluster on a new claim, and may have later writes. Bring a majority back, or copy that data and "
                        .formatted(name)));
  }
}
