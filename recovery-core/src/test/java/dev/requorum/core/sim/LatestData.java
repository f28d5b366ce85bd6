package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Survivor;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Predicate;

record LatestData(World world) implements Invariant {
  static final String PROMISE =
      "A rebuild uses the latest data that the operator can know of. It passes over later writes only if a human has chosen the survivor, or has given up these very writes";

  void rebuilds(Survivor survivor) {
    for (Etcd one : world.etcd.running) {
      forbid(
          !world.knowable.isChosen(survivor) && answersWithMore(one, survivor),
          "chose %s at revision %d although %s answers with %d",
          survivor.name(),
          survivor.revision(),
          one.name,
          one.data.revision);
    }
  }

  private boolean answersWithMore(Etcd one, Survivor survivor) {
    return world.couldSurvive(one)
        && world.operators.stream().allMatch(operator -> GroundTruth.isHeard(world, one, operator))
        && one.data.term >= survivor.raftTerm()
        && world.knowable.revisionOf(one.data) > survivor.revision()
        && !hasInItsLog(survivor, one.data);
  }

  /** A log that was read counts with the entries that its member does not know to be committed. */
  private boolean hasInItsLog(Survivor survivor, DataDir other) {
    return world.readsDisks
        && world
            .member(survivor.name())
            .data()
            .filter(
                own -> own.position(own.log.size()).compareTo(other.position(other.commit)) >= 0)
            .isPresent();
  }

  /** No volume may have later writes than a backup that replaces the data. */
  void startsFrom(Backup backup) {
    world.report.count("starts from a backup");
    BitSet later = (BitSet) world.lives.newest.required.clone();
    later.andNot(world.buckets.contentOf(backup.name()).flushedWrites());
    world.kube.restore.ifPresent(pod -> later.andNot(pod.writes));
    boolean logSeemsWhole = logSeemsWhole(backup);
    Predicate<DataDir> counts =
        data ->
            !data.databaseDamaged && (data.epoch.established || data.seenMade || !logSeemsWhole);
    boolean left =
        world
            .kube
            .claimsWithVolume()
            .anyMatch(
                claim -> claim.holds(counts.and(data -> toKeep(claim, data).intersects(later))));
    forbid(left, "started %s although a volume has later writes", backup.name());
  }

  /**
   * No approval gives up the data that a member was last seen with. Without a reading, no directory
   * on its volume is known to be another one.
   */
  private BitSet toKeep(Claim claim, DataDir data) {
    boolean lastUsed =
        claim.data(world.record().lastKnown().dataDirectory()).equals(Optional.of(data));
    return (lastUsed || !world.readsDisks) && world.volumesOfMembers().anyMatch(claim::equals)
        ? data.writes
        : world.approvals.notGivenUp(claim, data);
  }

  /**
   * Nothing shows that a log has lost its last segments, if no record had them yet. An earlier
   * restore that lost its pod may then have more, and its directory is only kept.
   */
  private boolean logSeemsWhole(Backup planned) {
    return world
        .kube
        .restore
        .flatMap(pod -> pod.replayed)
        .filter(log -> log.stoppedBy().isEmpty() && log.revision() >= planned.revision())
        .isPresent();
  }

  /** No decision may turn to other data while the look shows the volume of the newest life. */
  void decided(Observation seen, RecoveryRecord before, Decision decision) {
    Epoch newest = world.lives.newest;
    if (!world.records.toldLossOf(newest) || !isShown(newest, seen.workload())) {
      return;
    }
    boolean pointsAway =
        decision.action() instanceof Action.WriteInitialCluster write
            && isIn(newest, seen.workload().told().flatMap(InitialCluster::directory))
            && !isIn(newest, write.content().directory());
    boolean canBeStored = before.equals(world.record());
    boolean adoptsOther =
        canBeStored
            && !mayHaveBeenStartedByHand(before)
            && before.ongoing().flatMap(Incident::noReturnAt).isEmpty()
            && decision
                .next()
                .ongoing()
                .filter(one -> one.noReturnAt().isPresent() && !newest.isOf(one.id()))
                // A later directory that comes back may have served as well.
                .filter(one -> !world.records.toldLossAfter(one.id(), newest))
                .isPresent();
    forbid(pointsAway || adoptsOther, "turned to other data although %s is back", newest);
  }

  /** No look shows whether a directory that came back has then served, and is the newest itself. */
  private boolean mayHaveBeenStartedByHand(RecoveryRecord record) {
    Optional<String> returned =
        record.ongoing().filter(Incident::hasLostDirectory).flatMap(Incident::newDirectory);
    return returned.isPresent()
        && returned.equals(world.kube.initialCluster.flatMap(InitialCluster::directory))
        && world.kube.generation != world.kube.generationWhenTold;
  }

  private boolean isShown(Epoch life, WorkloadView shown) {
    return world.kube.claims.entrySet().stream()
        .filter(one -> one.getValue().holds(data -> data.epoch == life && !data.isDamaged()))
        .filter(one -> !world.approvals.isFoundAndGivenUp(one.getValue()))
        .anyMatch(
            one ->
                shown
                    .volume(one.getKey())
                    .filter(view -> view.uid().equals(one.getValue().uid))
                    .filter(view -> !view.terminating() && !view.is(Reach.GONE))
                    .isPresent());
  }

  private boolean isIn(Epoch life, Optional<String> directory) {
    return world.kube.claims.values().stream()
        .flatMap(claim -> claim.data(directory).stream())
        .anyMatch(data -> data.epoch == life);
  }
}
