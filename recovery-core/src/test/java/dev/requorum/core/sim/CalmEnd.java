package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The end of each story: nothing more goes wrong, and the {@link Owner} does what the operator
 * advises, until {@link ClusterComesBack}.
 */
record CalmEnd(World world) {
  private static final int TURNS = 500;

  /** Longer than each wait that ends by itself. */
  private static final Duration PATIENCE = Duration.ofSeconds(150);

  private static final int INVESTIGATIONS = 8;

  void play() {
    ClusterComesBack check = world.checks.comesBack;
    endAllFaults();
    world.report.tell("nothing more goes wrong");
    settle();
    List<Reason> followed = new ArrayList<>();
    while (!isOver() && !world.report.failed()) {
      Reason held = check.mustBeRightlyHeld(world.operator(0));
      check.forbid(
          followed.size() == INVESTIGATIONS,
          "never ended well: the advice for %s does not help",
          held.word());
      if (world.report.failed()) {
        return;
      }
      if (!new Owner(world).investigate(held, followed)) {
        check.mustNeedNewCluster(held);
        return;
      }
      followed.add(held);
      world.report.tell("the owner follows the advice for %s", held.word());
      world.report.count("advice followed: " + held.word());
      settle();
    }
    if (!world.report.failed()) {
      check.endsWhole();
      world.checks.report.storyEnds();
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
            && !(isOver() && world.checks.comesBack.unfinishedUpkeep().isEmpty());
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
}
