package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The end of each story: nothing more goes wrong, and a human does what the operator asks for. Then
 * all members must come back, or the recovery must be blocked for one of the {@link Excuses}.
 */
record Finale(World world, List<OperatorProcess> operators) {

  private static final int TURNS = 500;

  /** One of so many looks shows why it is blocked: a container that crashes runs in between. */
  private static final int LOOKS = 6;

  void play() {
    endAllFaults();
    world.report.tell("nothing more goes wrong");
    for (int turn = 0; turn < TURNS && !isOver(); turn++) {
      doWhatIsAsked();
      operators.get(turn / 100 % 2).step();
      if (world.report.failed()) {
        return;
      }
    }
    if (isOver()) {
      world.report.count("ended whole");
    } else {
      mustBeExcused(operators.get(0));
    }
    if (isOver() && world.record().history().size() < RecoveryRecord.HISTORY_LIMIT) {
      world.ledger.rebuilt().forEach(this::mustBeAccountedFor);
    }
  }

  private void endAllFaults() {
    world.net.healAll();
    world.members.expired = false;
    world.kube.unreadable.clear();
    world.kube.refusesPods = false;
    world.kubelets.restoresKilled = 0;
    for (Machine machine : world.kube.machines) {
      world.kubelets.powerOn(machine);
      machine.pace = Integer.MAX_VALUE;
      machine.stuck = false;
    }
    world.running().forEach(one -> one.hangs = false);
    if (world.setup.mended()) {
      world.disks.all().forEach(store -> store.crashes = false);
    }
    for (Seat seat : world.seats) {
      seat.interruption = Optional.empty();
      seat.staleLooks = 0;
    }
    if (world.kube.template.number() != 1) {
      world.kube.editTemplate(1);
    }
  }

  private void doWhatIsAsked() {
    world.acknowledgeLoss();
    if (world.record().ongoing().filter(one -> one.reason() == Reason.RESTORE_FAILED).isPresent()) {
      world.kube.restore.ifPresent(Pod::delete);
    }
    // Volumes whose disk was replaced are deleted.
    world.kube.volumes.values().forEach(volume -> volume.kept &= !volume.destroyed);
    List.copyOf(world.kube.claims.keySet()).stream()
        .flatMap(name -> world.member(name).unlessStartingAlone().stream())
        .filter(member -> member.volume().orElseThrow().destroyed)
        .forEach(MemberSlot::loseVolume);
    if (operators.get(0).last.reason() == Reason.FRESHER_VOLUME) {
      world.record().lastKnown().members().forEach(this::clearWayForBackup);
    }
    world.approvePlan();
  }

  /** Brings back the volume of a voter, and deletes that of a learner. */
  private void clearWayForBackup(KnownMember known) {
    Optional<MemberSlot> member = world.member(known.name()).unlessStartingAlone();
    Optional<Volume> volume = known.volumeUid().map(world.kube.volumes::get);
    if (known.learner()) {
      volume.ifPresent(one -> one.kept = false);
      member.ifPresent(MemberSlot::loseVolume);
    } else if (volume.filter(one -> one.kept).isPresent()) {
      member.ifPresent(MemberSlot::bringBack);
    }
  }

  private boolean isOver() {
    return world.isWhole()
        && world.record().ongoing().isEmpty()
        && world.kube.initialCluster.filter(InitialCluster::isSealed).isPresent()
        && !world.kube.statefulSet().armed()
        && world.kube.pods.values().stream().noneMatch(pod -> pod.template.forceFlag());
  }

  private void mustBeExcused(OperatorProcess operator) {
    for (int look = 0; look < LOOKS; look++) {
      if (new Excuses(world).excuse(operator.last)) {
        world.report.count("ended held, and rightly: " + operator.last.reason().word());
        return;
      }
      operator.step();
    }
    Decision last = operator.last;
    world.report.wrong("never ended well: %s: %s", last.reason().word(), last.message());
    world.running().forEach(one -> world.report.tell("%s", one));
  }

  private void mustBeAccountedFor(Epoch epoch) {
    Stream<Incident> its = world.record().incidents().filter(one -> epoch.isOf(one.id()));
    boolean untold = its.noneMatch(one -> one.dataLoss().isPresent() || one.abandoned());
    world.forbid(untold, "nobody was told what was lost in %s", epoch);
  }
}
