package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The end of each story: nothing more goes wrong, and the {@link Owner} does what the operator
 * advises. Then all members must come back, unless no voter has usable data and no backup is left.
 */
record LivenessChecks(World world) {

  private static final int TURNS = 500;

  /** One of so many looks shows why it is blocked: a container that crashes runs in between. */
  private static final int LOOKS = 6;

  /** Longer than each wait that ends by itself. */
  private static final Duration PATIENCE = Duration.ofSeconds(150);

  private static final int INVESTIGATIONS = 8;

  void play() {
    endAllFaults();
    world.report.tell("nothing more goes wrong");
    settle();
    List<Reason> followed = new ArrayList<>();
    while (!isOver() && !world.report.failed()) {
      Reason held = mustBeRightlyHeld(world.operator(0));
      world.forbid(
          followed.size() == INVESTIGATIONS,
          "never ended well: the advice for %s does not help",
          held.word());
      if (world.report.failed()) {
        return;
      }
      if (!new Owner(world).investigate(held, followed)) {
        mustNeedNewCluster(held);
        return;
      }
      followed.add(held);
      world.report.tell("the owner follows the advice for %s", held.word());
      world.report.count("advice followed: " + held.word());
      settle();
    }
    if (!world.report.failed()) {
      mustHaveFinished();
    }
  }

  private void mustHaveFinished() {
    world.report.count("ended whole");
    unfinishedUpkeep().ifPresent(what -> world.report.wrong("never ended well: %s", what));
    if (world.record().history().size() < RecoveryRecord.HISTORY_LIMIT) {
      world.durability.rebuilt().forEach(this::mustBeAccountedFor);
    }
  }

  /** Takes turns until all is done, or the operator has long been blocked without any act. */
  private void settle() {
    // The operator's waits end after a time, however short the turns.
    Instant pastWaits = world.now().plus(world.policy.stepLimit()).plus(PATIENCE).plus(clockSkew());
    Instant lastProgress = world.now();
    for (int turn = 0;
        turn < 4 * TURNS
            && (turn < TURNS
                || !world.now().isAfter(pastWaits.plusSeconds(world.quota.secondsToWait())))
            && !world.report.failed()
            && !(isOver() && unfinishedUpkeep().isEmpty());
        turn++) {
      new Owner(world).doWhatIsAsked();
      // The advice for TemplateChanged takes a correction back only until the cluster is rebuilt.
      if (world.record().ongoing().isEmpty()) {
        correctTemplate();
      }
      OperatorProcess operator = world.operator(turn / 100);
      operator.step();
      if (!operator.last.blocked() || !(operator.last.action() instanceof Action.None)) {
        lastProgress = world.now();
      } else if (world.now().isAfter(lastProgress.plus(PATIENCE))
          && new HoldChecks(world).isRightlyHeld(operator.last)) {
        return;
      }
    }
  }

  /** A wait that the operator with the later clock began lasts so much longer for the other. */
  private Duration clockSkew() {
    return Duration.ofSeconds(
            world.operator(0).clockAheadSeconds - world.operator(1).clockAheadSeconds)
        .abs();
  }

  /** The only advice that is left is to start a new cluster. */
  private void mustNeedNewCluster(Reason held) {
    if (held == Reason.SURVIVOR_VOLUME_DOOMED) {
      world.report.count("ended with data to copy from a claim that is being deleted");
      return;
    }
    boolean voter =
        world.record().lastKnown().voters().stream()
            .flatMap(one -> world.dataOf(one.asMember()).stream())
            .anyMatch(world::isUsable);
    boolean backup = new HoldChecks(world).aBackupIsUsable();
    world.forbid(
        voter || backup,
        "never ended well, although %s is left: %s: %s",
        voter ? "a voter's data" : "a backup",
        held.word(),
        world.operator(0).last.message());
    boolean any =
        world
            .kube
            .claimsWithVolume()
            .anyMatch(
                claim ->
                    claim.holds(
                        data -> !data.foreign && data.base.isPresent() && !data.databaseDamaged));
    world.report.count(
        any ? "ended with data that only a human can use" : "ended without any data");
  }

  /**
   * A healthy cluster gets its backup, its log and its new CA. No pod is restarted during an alarm,
   * while voters differ, or while its claim would go with it.
   */
  private Optional<String> unfinishedUpkeep() {
    if (world.backsUp && !world.backupChecks.backedUp) {
      return Optional.of("the cluster has no recent backup");
    }
    if (world.backsUp && !world.backupRequests.open().isEmpty()) {
      return Optional.of("a request for a backup has no result");
    }
    if (world.keepsLog && world.asksForLog && !logIsCurrent()) {
      return Optional.of("the log does not get on");
    }
    boolean restarts =
        world.etcd.alarms.isEmpty()
            && world.record().differing().isEmpty()
            && world.kube.claims.values().stream().noneMatch(claim -> claim.terminating);
    if (restarts
        && world.leaders().get(0).data.peerUrls().stream()
            .anyMatch(url -> !url.getHost().startsWith(World.CLUSTER.name()))) {
      return Optional.of("a member is listed under a wrong URL");
    }
    if (restarts && world.kube.pods.values().stream().anyMatch(pod -> !pod.ready)) {
      return Optional.of("the corrected template does not reach a pod");
    }
    if (restarts && !world.versions.isSettled()) {
      return Optional.of("the members do not get the wanted version");
    }
    return restarts && !world.certificates.isSettled()
        ? Optional.of("the CA is still being replaced")
        : Optional.empty();
  }

  /** The record may be a minute behind, and a story has at most one write a second. */
  private boolean logIsCurrent() {
    long revision = world.leaders().get(0).data.revision;
    return world.shippers.follows()
        && world
            .logs
            .chain()
            .filter(
                log ->
                    !log.ended() && log.isOf(world.directory()) && log.revision() >= revision - 60)
            .isPresent();
  }

  private void endAllFaults() {
    world.net.healAll();
    world.etcd.expired = false;
    world.etcd.locksOutWith = Optional.empty();
    world.kube.unreadable.clear();
    world.kube.refusesPods = false;
    world.turnsWithoutPlace = 0;
    world.disks.restoresKilled = 0;
    world.buckets.vanished.clear();
    world.logs.silent = false;
    world.keepsLooks = false;
    world.chosen = Optional.empty();
    for (Machine machine : world.kube.machines) {
      machine.powerOn();
      machine.pace = Integer.MAX_VALUE;
      machine.stuck = false;
    }
    world.running().forEach(one -> one.hangs = false);
    if (world.setup.mended()) {
      world.disks.all().forEach(data -> data.crashes = false);
    }
    for (OperatorProcess operator : world.operators) {
      operator.interruption = Optional.empty();
      operator.lookStale(0, 0);
    }
    correctTemplate();
  }

  private void correctTemplate() {
    if (world.kube.template.number() != 1) {
      world.kube.editTemplate(1);
    }
  }

  private boolean isOver() {
    return world.isWhole()
        && world.record().ongoing().isEmpty()
        && world.kube.initialCluster.filter(InitialCluster::isSealed).isPresent()
        && !world.kube.statefulSet().armed()
        && world.kube.pods.values().stream().noneMatch(pod -> pod.template.forceFlag());
  }

  private Reason mustBeRightlyHeld(OperatorProcess operator) {
    for (int look = 0; look < LOOKS; look++) {
      operator.step();
      if (new HoldChecks(world).isRightlyHeld(operator.last)) {
        return operator.last.reason();
      }
    }
    Decision last = operator.last;
    world.report.wrong("never ended well: %s: %s", last.reason().word(), last.message());
    world.running().forEach(one -> world.report.tell("%s", one));
    return last.reason();
  }

  private void mustBeAccountedFor(Epoch epoch) {
    Stream<Incident> its = world.record().incidents().filter(one -> epoch.isOf(one.id()));
    boolean untold = its.noneMatch(one -> one.dataLoss().isPresent());
    world.forbid(untold, "nobody was told what was lost in %s", epoch);
  }
}
