package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.plan.Doubt;
import dev.requorum.core.internal.plan.DoubtfulVolumes;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Rebuilds from the last backup. The survivor's pod and claim matter only after the point of no
 * return.
 */
record FromBackup(RebuildContext context) implements Source {

  /** Longer than for a survivor: these readings show that no disk can be used. */
  private static final Duration READINGS = Duration.ofMinutes(2);

  /** Enough for a volume to be attached, or for a node to be added. */
  private static final Duration START = Duration.ofMinutes(2);

  @Override
  public Optional<Decision> obstacle() {
    AbandonedSurvivor abandoned = new AbandonedSurvivor(context);
    return abandoned.afterLoss(
        () ->
            first(this::ifBackupIsUnfit, abandoned::ifLost, () -> abandoned.ifChosen(any -> true)));
  }

  private Optional<Decision> ifBackupIsUnfit() {
    Optional<NextStep> why = LastBackup.obstacle(context.plan, context.now);
    return why.isEmpty()
            || why.get().reason() == Reason.EVIDENCE_INCOMPLETE
            || (why.get().reason() == Reason.MEMBER_UNREACHABLE
                && LastBackup.awaitsCrash(context.now))
        ? why.map(context.now::within)
        : new AbandonedSurvivor(context).abandon(why.get().reason(), why.get().message());
  }

  @Override
  public boolean volumeIsLost() {
    return context.isPastNoReturn() && context.knownVolumeIsLost();
  }

  @Override
  public boolean stopsAllAtOnce() {
    return new Fence(context).hasNobodyToCutOff();
  }

  @Override
  public Optional<Decision> stop() {
    Fence fence = new Fence(context);
    return context.isPastNoReturn()
        ? new FromDisk(context).stop()
        : first(
            () -> context.mustBeLost("stopping"), fence::mustNotBeRefused, this::stopLastMember);
  }

  /** A try that has begun stays good, and the bucket may have less for the next one. */
  private Optional<Decision> stopLastMember() {
    return context.stopAll("Stopping %s, which gets the backup".formatted(context.survivor.name()));
  }

  @Override
  public Optional<Decision> beforeOrder() {
    return first(
        this::mustHaveVolume, this::ifAskedToTryAgain, new BackupAlone(context)::ifLogIsTriedAgain);
  }

  /** A missing claim is made with the pod, and a useless one is deleted before. */
  private Optional<Decision> mustHaveVolume() {
    Optional<VolumeView> claim = context.volume();
    if (context.restorePod().isPresent()) {
      return claim
              .filter(
                  found -> !found.isStranded() && !found.terminating() && !isNewerThanPod(found))
              .isPresent()
          ? Optional.empty()
          : new EarlierDirectory(context)
              .leftOnLostVolume()
              .mustHaveNoRestorePod("its volume is lost");
    }
    String message = "Waiting for the claim of %s to be deleted".formatted(context.survivor.name());
    if (claim.filter(VolumeView::terminating).isPresent()) {
      return context.holdBriefly(Reason.RESTORING, message);
    }
    return claim
        .filter(VolumeView::isStranded)
        .map(lost -> new Action.ReplaceVolume(context.survivor.name(), lost.uid()))
        .flatMap(replace -> context.act(replace, Reason.RESTORING, message));
  }

  /** The pod may then have worked on another volume, so its result says nothing of this one. */
  private boolean isNewerThanPod(VolumeView claim) {
    return context
        .restorePod()
        .flatMap(RestoreView::made)
        .flatMap(pod -> claim.made().filter(pod::isBefore))
        .isPresent();
  }

  private Optional<Decision> ifAskedToTryAgain() {
    String message =
        "The restore pod was deleted, so all backups are tried again, the newest first";
    return context.restorePod().isEmpty() && context.incident.hasUnusablePlan()
        ? new AbandonedSurvivor(context).abandon(Reason.BACKUP_UNUSABLE, message)
        : Optional.empty();
  }

  @Override
  public RestoreTry prepared(RestoreTry tried) {
    return new EarlierDirectory(context).noteIfUnseen(tried);
  }

  @Override
  public RestoreOrder order(RestoreTry tried) {
    RestoreOrder whole = order(tried, OptionalLong.empty());
    return new BackupAlone(context).isPlanned() ? whole.withoutReplay() : whole;
  }

  /** A backup must not bring back the logins that a rotation took back since. */
  RestoreOrder order(RestoreTry tried, OptionalLong upToRevision) {
    return new NewDirectory(context)
        .order(tried, files().readBy(tried), Optional.empty(), upToRevision)
        .withLoginsRevokedAt(context.statefulSet.loginsRevokedAt());
  }

  /**
   * If the backup has two places, a pod that cannot start counts as failed: it may lack a claim or
   * a Secret that the other place does not need.
   */
  @Override
  public RestoreView.State state(RestoreView pod) {
    Instant limit = context.now.seen().at().minus(START);
    boolean stuck = pod.stuckSince().filter(limit::isAfter).isPresent();
    return stuck && files().copy().isPresent() ? RestoreView.State.FAILED : pod.state();
  }

  @Override
  public String whyUnusable() {
    return "its try was given up";
  }

  @Override
  public Optional<Decision> unscheduled(RestoreView pod, RestoreTry tried) {
    return new UnscheduledRestore(context, pod, tried).next();
  }

  @Override
  public Optional<Decision> failed(RestoreView pod, RestoreTry tried) {
    return files().failed(pod, tried);
  }

  @Override
  public Optional<Decision> check(RestoreView pod, RestoreTry tried) {
    return checkDirectory(pod, tried, DoubtfulVolumes.foundSince(context.plan, context.now));
  }

  /** What must hold for each directory that is made of a backup, whatever the reason. */
  Optional<Decision> checkDirectory(RestoreView pod, RestoreTry tried, List<Doubt> otherDoubts) {
    Optional<Doubt> shorter =
        new BackupAlone(context).isPlanned()
            ? Optional.empty()
            : new EarlierDirectory(context).doubt(pod, result(pod, tried));
    return first(
        () -> new NewDirectory(context).mustHaveReadings(READINGS),
        () -> new Extras(context).mustHaveEndedSessions(pod, tried),
        () ->
            context.mustBeAccepted(Stream.concat(shorter.stream(), otherDoubts.stream()).toList()));
  }

  @Override
  public RestoreTry result(RestoreView pod, RestoreTry tried) {
    Replayed reached = pod.replayed().orElseGet(this::fileAlone);
    return tried.ending(pod.endedSessions()).replaying(besidePlan(reached));
  }

  /** A pod that reports no replay has found no log, whatever the plan has counted on. */
  private Replayed fileAlone() {
    long revision = context.plan.backup().orElseThrow().withoutLog().revision();
    return new Replayed(revision, Optional.empty(), Optional.empty());
  }

  /** Empty for a backup that is restored as planned, and that no log continues. */
  private Optional<Replayed> besidePlan(Replayed log) {
    long planned = context.data.revision();
    if (log.stoppedBy().isEmpty() && log.revision() < planned) {
      String missing =
          "the revisions %d to %d are missing in the log".formatted(log.revision() + 1, planned);
      return Optional.of(new Replayed(log.revision(), log.receivedAt(), Optional.of(missing)));
    }
    return Optional.of(log)
        .filter(any -> log.receivedAt().isPresent() || log.stoppedBy().isPresent());
  }

  @Override
  public KnownMember adopted(KnownMember survivor) {
    return survivor.onVolume(context.volume().map(MemberVolume::claimToRecord));
  }

  private BackupFiles files() {
    return new BackupFiles(context);
  }
}
