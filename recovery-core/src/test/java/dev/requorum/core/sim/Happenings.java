package dev.requorum.core.sim;

import dev.requorum.core.internal.quorum.CopiedData;
import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Lets events happen to a world. */
record Happenings(World world, List<OperatorProcess> operators) {

  void happen(Event event) {
    world.report.count("event " + event.kind());
    int a = event.a();
    Seat seat = world.seats.get(a % 2);
    switch (event.kind()) {
      case TURN -> operators.get(a % 2).orSuccessor().step();
      case UNTIL -> until(operators.get(a % 2), event.step(), event.c());
      case WAIT -> world.pass(Duration.ofSeconds(a));
      case WRITE -> world.write();
      case INTERRUPT -> seat.interruption = Optional.of(Interruption.of(event.b(), event.c()));
      case CLOCK -> seat.clockAheadSeconds += event.b();
      case STALE_LOOKS -> {
        seat.staleSeconds = event.b();
        seat.staleLooks = event.c();
      }
      case CUT -> world.net.cut(a, event.b());
      case CUT_ONE_WAY -> world.net.cutOneWay(a, event.b());
      case HEAL -> world.net.heal(a, event.b());
      case PARTITION -> world.net.partition(a, Net.PLACES);
      case SPLIT -> world.net.partition(a, Net.MACHINES);
      case ISOLATE -> world.net.partition(machinesOf(a), Net.PLACES);
      case HEAL_ALL -> world.net.healAll();
      default -> toMemberOrMachine(event.kind(), a);
    }
  }

  private void toMemberOrMachine(Kind kind, int number) {
    MemberSlot member = world.member(number);
    Optional<MemberSlot> deletable = member.unlessStartingAlone();
    Machine machine = world.machine(number % Net.MACHINES);
    switch (kind) {
      case KILL -> member.kill();
      case BREAK -> member.breakProcess();
      case MEND -> member.mend();
      case HANG, WAKE -> member.process().ifPresent(one -> one.hangs = kind == Kind.HANG);
      case CORRUPT -> member.corrupt();
      case FOREIGN -> member.makeForeign();
      case LOSE_VOLUME -> deletable.ifPresent(MemberSlot::loseVolume);
      case DOOM_VOLUME -> deletable.ifPresent(MemberSlot::doomVolume);
      case KEEP_VOLUME -> deletable.ifPresent(MemberSlot::keepVolume);
      case BRING_BACK -> deletable.ifPresent(MemberSlot::bringBack);
      case REPLACE_VOLUME -> member.claimUid().ifPresent(world.kube.unwanted::add);
      case DELETE_POD -> deletable.flatMap(MemberSlot::pod).ifPresent(Pod::delete);
      case FORCE_DELETE_POD -> deletable.ifPresent(MemberSlot::deletePodByForce);
      case SLOW, FAST -> machine.pace = kind == Kind.SLOW ? 1 : Integer.MAX_VALUE;
      case STUCK, FREE -> machine.stuck = kind == Kind.STUCK;
      case POWER_OFF -> world.kubelets.powerOff(machine);
      case POWER_ON -> world.kubelets.powerOn(machine);
      case DELETE_NODE -> world.kubelets.deleteNode(machine);
      case OUT_OF_SERVICE -> {
        world.kubelets.powerOff(machine);
        machine.outOfService = true;
      }
      case DRAIN -> {
        machine.cordoned = true;
        world.kube.podsOn(machine).forEach(Pod::delete);
      }
      case WIPE -> world.kubelets.wipe(machine);
      case BURN -> world.kubelets.burn(machine);
      default -> toCluster(kind, number);
    }
  }

  private void toCluster(Kind kind, int figure) {
    switch (kind) {
      case LOSE_ZONE -> world.kubelets.loseZone(figure % Machine.ZONES);
      case HIDE -> world.kube.unreadable.add(Event.pick(WorkloadPart.values(), figure));
      case SHOW -> world.kube.unreadable.clear();
      case KILL_RESTORES -> world.kubelets.restoresKilled = figure;
      case DELETE_RESTORE -> world.kube.restore.ifPresent(Pod::delete);
      case REFUSE_PODS, ACCEPT_PODS -> world.kube.refusesPods = kind == Kind.REFUSE_PODS;
      case SCALE -> world.kube.scale(figure);
      case EDIT_TEMPLATE -> world.kube.editTemplate(figure);
      case SECURE -> {
        if (world.isWhole()) {
          world.kube.serveOverTls();
        }
      }
      case EXPIRE, RENEW -> world.members.expired = kind == Kind.EXPIRE;
      case RESIZE -> world.size = figure;
      case ACKNOWLEDGE -> world.acknowledgeLoss();
      case APPROVE -> world.approvePlan();
      case BACK_UP -> world.disks.backUp();
      case COPY -> startCopies();
      default -> throw new IllegalArgumentException(kind + " has no effect");
    }
  }

  private void until(OperatorProcess operator, Optional<Step> step, int turns) {
    Predicate<Incident> reached =
        one -> step.isEmpty() ? one.phase() == Phase.SCALING_OUT : one.step().equals(step);
    for (int turn = 0; turn < turns && world.record().ongoing().filter(reached).isEmpty(); turn++) {
      operator.orSuccessor().step();
    }
  }

  private int machinesOf(int members) {
    return Net.numbers(members).stream()
        .flatMap(member -> world.member(member).process().stream())
        .mapToInt(one -> 1 << one.machine.place)
        .reduce(0, (set, machine) -> set | machine);
  }

  /** An etcd that is started on a copy in another namespace takes part in the original cluster. */
  private void startCopies() {
    ClusterRef drill = new ClusterRef("drill", World.CLUSTER.name());
    for (Store store : world.claimedData().toList()) {
      boolean started = CopiedData.original(store.peerUrls(), drill).isEmpty();
      world.forbid(started, "member %s runs twice", store.id);
    }
  }
}
