package dev.requorum.core.sim;

import java.util.List;
import java.util.Optional;

/**
 * What the machines do: run what they were last told to run, whether they reach the API server or
 * not, and report where they do.
 */
record Kubelets(World world, ControlPlane kube, EtcdRuntime etcd) {

  /** Seconds that a container that exited waits before it is started again. */
  private static final int BACK_OFF = 4;

  /** In stories with disks that wait grows, as on a real node, so that a reading can end in it. */
  private static final int DOUBLINGS = 3;

  void second() {
    for (Machine machine : kube.machines) {
      if (machine.on) {
        boolean inTouch = world.isInTouch(machine);
        if (inTouch) {
          hearAndObey(machine);
        }
        machine.assigned.forEach(pod -> run(machine, pod, inTouch));
      }
    }
  }

  private void hearAndObey(Machine machine) {
    machine.silentFor = 0;
    machine.heartbeat = world.timeOnMachines();
    List<Pod> bound = kube.podsOn(machine);
    for (Etcd one : etcd.running) {
      if (one.machine == machine && !bound.contains(one.pod)) {
        etcd.stop(one.pod);
      }
    }
    for (Pod pod : bound) {
      if (pod.terminating && (!machine.stuck || etcd.process(pod).isEmpty())) {
        etcd.stop(pod);
        interrupt(pod);
        kube.remove(pod);
      }
    }
    kube.detach(machine);
    bound.removeIf(pod -> pod.terminating);
    machine.assigned = bound;
    machine.assigned.forEach(pod -> pod.taken = true);
    machine.told = kube.initialCluster;
  }

  private void run(Machine machine, Pod pod, boolean inTouch) {
    if (pod instanceof RestorePod restore) {
      if (inTouch && !restore.ended() && kube.attach(pod)) {
        make(restore);
      }
      return;
    }
    boolean started = etcd.process(pod).isEmpty() && pod.backOff-- <= 0 && start(machine, pod);
    if (inTouch) {
      Optional<Etcd> process = etcd.process(pod);
      // In a story, a container that exits at once is seen to run for a moment.
      pod.running = (started && !world.byHand) || process.isPresent();
      pod.ready =
          process.filter(one -> one.leader.isPresent() && !one.hangs).isPresent()
              && pod.template.number() != Pod.Template.NEVER_READY;
    }
  }

  /** Returns whether its container was started, even if etcd exits at once. */
  private boolean start(Machine machine, Pod pod) {
    if (!kube.attach(pod)) {
      pod.detail = "ContainerCreating";
      return false;
    }
    pod.backOff = world.readsDisks ? BACK_OFF << Math.min(pod.starts / 2, DOUBLINGS) : BACK_OFF;
    pod.starts++;
    pod.detail = etcd.start(pod, machine).map(why -> "CrashLoopBackOff: " + why).orElse("");
    return true;
  }

  /** Begins, and is done a second later. */
  private void make(RestorePod pod) {
    if (pod.running) {
      pod.end(world.disks.restore(pod, /* killed= */ world.disks.restoresKilled-- > 0));
    }
    pod.running = true;
  }

  /** What a restore has done so far is left behind. */
  private void interrupt(Pod pod) {
    if (pod instanceof RestorePod restore && restore.running && !restore.ended()) {
      world.disks.restore(restore, /* killed= */ true);
    }
  }

  /** Stops the machine in this instant, and all that runs on it. */
  void powerOff(Machine machine) {
    machine.on = false;
    machine.assigned.forEach(this::interrupt);
    machine.assigned = List.of();
    world.running().filter(one -> one.machine == machine).forEach(etcd::kill);
  }

  void deleteNode(Machine machine) {
    powerOff(machine);
    machine.exists = false;
  }

  void takeOutOfService(Machine machine) {
    powerOff(machine);
    machine.outOfService = true;
  }

  void drain(Machine machine) {
    machine.cordoned = true;
    kube.podsOn(machine).forEach(Pod::delete);
  }

  /** The machine stops, and what was on its disks is gone. */
  void wipe(Machine machine) {
    powerOff(machine);
    world.disks.destroy(volume -> !volume.isAttachable() && volume.isOn(machine));
  }

  /** What was on the disks that belong to the zone is gone. */
  void loseZone(int zone) {
    kube.machines.stream().filter(machine -> machine.zone == zone).forEach(this::powerOff);
    world.disks.destroy(volume -> volume.zone.equals(Optional.of(zone)));
  }

  /** Wipes the machine for good. Another node takes its place in the network. */
  void burn(Machine machine) {
    wipe(machine);
    machine.exists = false;
    machine.node += "-new";
  }
}
