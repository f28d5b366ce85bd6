package dev.requorum.core.internal.plan;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.PlannedData;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryPlan;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Whether a plan may be carried out now: the owner wants recoveries, the cluster was not rebuilt
 * too often, and a human approved the plan if required.
 *
 * <p>Only the beginning of a rebuild needs all of this. It then continues even if the mode changes,
 * because a half-finished rebuild is unsafe.
 */
public record Clearance(RecoveryPlan plan, Situation now) {

  /** What is missing; empty if the plan may be carried out. */
  Optional<NextStep> missing() {
    RecoveryWish wish = now.seen().goal().recovery();
    String settings = now.seen().goal().vocabulary().settings();
    if (wish.mode() == RecoveryWish.Mode.NEVER) {
      return Plan.blocked(
          Reason.RECOVERY_OFF,
          "Nothing is done, since %smode is Never. Bring members back, or set another mode"
              .formatted(settings));
    }
    Optional<NextStep> tooOften = tooOften(now.policy().attempts(), settings);
    if (tooOften.isPresent() || isApproved()) {
      return tooOften;
    }
    // One approval ends all doubts, so those about a split are named first.
    return plan.backup()
        .flatMap(this::doubtAboutLoss)
        .or(this::doubtAboutOutsider)
        .or(() -> plan.backup().flatMap(backup -> doubtAbout(backup, wish)))
        .or(this::doubtAboutSurvivor)
        .or(this::doubtAboutNewClaim)
        .or(() -> wish.mode() == RecoveryWish.Mode.AUTOMATIC ? Optional.empty() : awaited(wish));
  }

  /** A backup from after the loss shows that a member was alive then. */
  private Optional<NextStep> doubtAboutLoss(Backup backup) {
    if (backup.takenAt().isAfter(now.incident().detectedAt())) {
      return Plan.blocked(
          Reason.MEMBER_UNREACHABLE,
          "%s at %s, after the loss began, so a member may be alive, and a rebuild could split the cluster. If none is, %s"
              .formatted(
                  backup.withoutLog().takenAt().isBefore(backup.takenAt())
                      ? "The log saw a quorum"
                      : "A backup was taken",
                  backup.takenAt().truncatedTo(ChronoUnit.SECONDS),
                  howToApprove()));
    }
    return Optional.empty();
  }

  /** If the backup is old, a human may know a better one. */
  private Optional<NextStep> doubtAbout(Backup backup, RecoveryWish wish) {
    Optional<String> volume = LastBackup.doubtfulVolume(now);
    if (volume.isPresent()) {
      return askAbout(volume.get());
    }
    if (LastBackup.mayBeWrong(now)) {
      return Plan.blocked(
          Reason.AWAITING_APPROVAL,
          "The backup may have wrong data: hashes differed when it was taken, and no majority confirmed it. To restore it anyway, "
              + howToApprove());
    }
    boolean tooOld =
        backup.takenAt().plus(wish.maxBackupAge()).isBefore(now.incident().detectedAt());
    return tooOld ? awaited(wish) : Optional.empty();
  }

  /**
   * A human may find a lost disk, and bind it to a member's claim, while the backup is restored.
   */
  public Optional<NextStep> doubtAboutFoundVolume() {
    return isApproved() ? Optional.empty() : LastBackup.boundAgain(now).flatMap(this::askAbout);
  }

  public boolean isApproved() {
    return now.seen().goal().recovery().approvedPlan().equals(Optional.of(plan.hash()));
  }

  private Optional<NextStep> askAbout(String volume) {
    return Plan.blocked(
        Reason.AWAITING_APPROVAL,
        "PersistentVolume %s may have later writes than the last backup. To restore the backup anyway, %s"
            .formatted(volume, howToApprove()));
  }

  /** Without a quorum, no majority can confirm the data that all new members would copy. */
  private Optional<NextStep> doubtAboutSurvivor() {
    boolean alarm = now.assessment().suspectsCorruption();
    if (!alarm && !now.record().differing().contains(plan.survivor().id())) {
      return Optional.empty();
    }
    return Plan.blocked(
        Reason.AWAITING_APPROVAL,
        "%s, and no majority is left to confirm the data of %s. If that data is right, %s"
            .formatted(
                alarm ? "etcd has raised the alarm CORRUPT" : "The voters had different data",
                plan.survivor().name(),
                howToApprove()));
  }

  /** The fence cannot stop a voter outside of the pods, and nothing is known of its data. */
  private Optional<NextStep> doubtAboutOutsider() {
    ClusterRef cluster = now.seen().goal().cluster();
    boolean unseen =
        now.assessment().voters().size() == 1
            && now.disks().listsUnknownVoter(plan.survivor().id());
    return unseen
            || now.assessment().missing(Missing.DOWN).stream()
                .anyMatch(voter -> cluster.ordinalOf(voter.name()).isEmpty())
        ? Plan.blocked(
            Reason.AWAITING_APPROVAL,
            "A voter that was added by hand may have later writes, or even a quorum. Bring it back, or stop it for good and "
                + howToApprove())
        : Optional.empty();
  }

  /**
   * etcd exits on an empty volume. So if it runs on a new claim, somebody has bound that to former
   * data.
   */
  private Optional<NextStep> doubtAboutNewClaim() {
    return now.assessment().missing(Missing.GONE).stream()
        .map(Voter::name)
        .filter(
            name ->
                now.workload().volume(name).isPresent()
                    && now.seen().etcd().servesPeersOnly(name, now.known().clusterId()))
        .findFirst()
        .flatMap(
            name ->
                Plan.blocked(
                    Reason.AWAITING_APPROVAL,
                    "%s runs with data of this cluster on a new claim, and may have later writes. Bring a majority back, or copy that data and %s"
                        .formatted(name, howToApprove())));
  }

  private Optional<NextStep> awaited(RecoveryWish wish) {
    PlannedData data = new PlannedData(plan);
    long lost = Revisions.lostAtLeast(now.record(), plan, data.revision());
    String losing =
        data.isExact() && !plan.drains() && lost > 0 ? ", losing " + Words.atLeast(lost) : "";
    boolean voided = wish.approvedPlan().isPresent();
    String state =
        voided ? "The approved plan is void. The new one" : "The plan waits for approval";
    return Plan.blocked(
        Reason.AWAITING_APPROVAL,
        "%s: %s%s. To approve it, %s".formatted(state, Words.choice(plan), losing, howToApprove()));
  }

  public String howToApprove() {
    return now.seen().goal().vocabulary().approval() + plan.hash();
  }

  /** Enforces the attempt limit and the cool-down. */
  private Optional<NextStep> tooOften(AttemptLimits limits, String settings) {
    List<Instant> counted = Incidents.begunWithin(limits.window(), now.record(), now.seen().at());
    Optional<Instant> allowed = limits.exhaustedUntil(counted, now.seen().at());
    if (allowed.isPresent()) {
      return Plan.blocked(
          Reason.ATTEMPTS_EXHAUSTED,
          "%d rebuilds began since %s, and %smaxAttempts allows the next one at %s. Find out why the quorum is lost again and again"
              .formatted(counted.size(), counted.get(0), settings, allowed.get()));
    }
    return Incidents.begunWithin(limits.coolDown(), now.record(), now.seen().at()).stream()
        .max(Instant::compareTo)
        .map(last -> last.plus(limits.coolDown()))
        .map(next -> "The next rebuild may begin at %s (%scoolDown)".formatted(next, settings))
        .map(message -> NextStep.hold(Reason.COOLING_DOWN, message));
  }
}
