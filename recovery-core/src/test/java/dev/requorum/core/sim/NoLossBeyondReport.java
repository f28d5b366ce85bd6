package dev.requorum.core.sim;

import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.TopUp;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.Stream;

record NoLossBeyondReport(World world) implements Invariant {
  static final String PROMISE =
      "No loss beyond the report: each rebuild gets one report, what that report calls kept is kept, and what it calls lost is lost";

  void stored(Incident incident) {
    boolean rebuilt = incident.phase() == Phase.SCALING_OUT || incident.phase() == Phase.COMPLETED;
    forbid(
        rebuilt && incident.dataLoss().isEmpty(),
        "incident %s has no account of what was lost",
        incident.id());
  }

  void followsRebuild(Incident rebuild, RecoveryRecord next) {
    boolean forgotten =
        next.incidents().noneMatch(one -> one.id().equals(rebuild.id()))
            && world.lives.of(rebuild.id()).isPresent();
    forbid(forgotten, "incident %s was forgotten", rebuild.id());
  }

  void toldAgain(Incident incident, DataLoss first) {
    boolean changed = !incident.dataLoss().equals(Optional.of(first));
    forbid(changed, "the account of incident %s is another one by now", incident.id());
  }

  void announcedAgain(Announcement one, Announcement first) {
    forbid(
        one.reason() == Reason.POSSIBLE_DATA_LOSS && !first.message().equals(one.message()),
        "the loss was announced twice, and not alike: %s",
        one.key());
  }

  /** The record has the report of this incident for the first time. */
  void told(Incident incident) {
    if (incident.dataLoss().orElseThrow().clusterAfter().isEmpty()) {
      mustHaveLostNewDirectory(incident);
      return;
    }
    Optional<Epoch> life = world.lives.of(incident.id());
    forbid(life.isEmpty(), "incident %s has an account, and nothing was rebuilt", incident.id());
    life.ifPresent(epoch -> mustBeTrue(incident, epoch));
  }

  /** The record keeps only so many incidents. */
  void storyEnds() {
    if (world.record().history().size() < RecoveryRecord.HISTORY_LIMIT) {
      world.lives.rebuilt().forEach(this::mustBeAccountedFor);
    }
  }

  private void mustBeAccountedFor(Epoch epoch) {
    Stream<Incident> its = world.record().incidents().filter(one -> epoch.isOf(one.id()));
    boolean untold = its.noneMatch(one -> one.dataLoss().isPresent());
    forbid(untold, "nobody was told what was lost in %s", epoch);
  }

  private void mustHaveLostNewDirectory(Incident incident) {
    world.report.count("new directories lost, and told");
    boolean left =
        world.kube.claims.values().stream()
            .filter(claim -> !world.knowable.seemsGone(claim.volume))
            .flatMap(claim -> claim.data(incident.newDirectory()).stream())
            .anyMatch(data -> !data.isDamaged() && !data.foreign);
    forbid(left, "told that the new directory of %s is lost, but it is whole", incident.id());
  }

  /** What is said to be kept is kept, and what is said to be lost is lost. */
  private void mustBeTrue(Incident incident, Epoch epoch) {
    world.report.count("acknowledged writes lost, and told", epoch.lostWrites);
    DataLoss told = incident.dataLoss().orElseThrow();
    incident
        .restore()
        .flatMap(RestoreTry::kept)
        .ifPresent(certain -> mustHaveKept(certain, incident.newDirectory().orElseThrow(), epoch));
    mustNameWhatWasLeftOut(incident);
    long kept = told.retainedRevision();
    long began = epoch.origin.orElseThrow().retained();
    boolean exact =
        incident.plan().flatMap(RecoveryPlan::backup).isPresent()
            || incident.restore().flatMap(RestoreTry::replayed).isPresent();
    boolean untrue = exact ? kept != began : kept > began;
    forbid(untrue, "told to keep revision %d, but %s began at %d", kept, epoch, began);
    long lost =
        Math.max(
            world.restores.missingIn(epoch),
            epoch.committedBefore - kept + epoch.raised - told.revisionBump());
    long least = told.lostAtLeast();
    forbid(least > lost, "told to have lost at least %d revisions, but lost %d", least, lost);
  }

  /** Checks what a rebuild says that it is certain to have kept. */
  private void mustHaveKept(Kept kept, String directory, Epoch epoch) {
    world.report.count("rebuilds that kept " + kept.word());
    BitSet missing = epoch.lost();
    if (kept == Kept.ALL_OF_ITS_DISK) {
      missing.and(world.lives.originalOf(directory).writes);
    }
    forbid(
        !missing.isEmpty(),
        "told to have kept %s, but lost acknowledged write %d",
        kept.word(),
        missing.nextSetBit(0));
  }

  private void mustNameWhatWasLeftOut(Incident incident) {
    Optional<RestoreTry> tried = incident.restore();
    mustBeNamed(
        incident,
        RestoreQuota.TOP_UP,
        tried.flatMap(RestoreTry::topUp).flatMap(TopUp::whyNot).isPresent());
    mustBeNamed(
        incident, RestoreQuota.DRAINING, tried.flatMap(RestoreTry::whyNotDrained).isPresent());
    String report = incident.dataLoss().orElseThrow().message();
    mustBeNamed(
        incident,
        RestoreQuota.SESSIONS,
        report.contains("sessions could not be ended")
            || report.contains("No acknowledged write is lost"));
  }

  private void mustBeNamed(Incident incident, int part, boolean named) {
    forbid(
        world.quota.prevented(incident, part) && !named,
        "the report hides that part %d of the restore pod was left out",
        part);
  }
}
