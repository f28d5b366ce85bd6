package dev.requorum.core.sim;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupPods;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupTry.Failed;
import dev.requorum.ports.backup.BackupTry.Progress;
import dev.requorum.ports.backup.BackupTry.Running;
import dev.requorum.ports.backup.BackupTry.Starting;
import dev.requorum.ports.backup.BackupTry.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The pods that make backups: as the API server has them, and as they run on their machines. */
final class BackupTries implements BackupPods {

  private static final int GRACE_SECONDS = 3;

  /** A pod starts, takes its snapshot, restores it and stores it, each in a second. */
  private static final int SNAPSHOT = 2;

  private static final int STORE = 4;

  private static final class Try {
    final String uid;
    final BackupOrder order;
    final Instant createdAt;
    Optional<Machine> machine = Optional.empty();
    Optional<Instant> removalDue = Optional.empty();
    Optional<DataDir> snapshot = Optional.empty();
    int step;

    /** For how long its node has been gone, in seconds. */
    int leftOver;

    Progress actual = new Starting(Optional.empty());
    Progress reported = actual;

    Try(String uid, BackupOrder order, Instant createdAt) {
      this.uid = uid;
      this.order = order;
      this.createdAt = createdAt;
    }

    boolean hasEnded() {
      return actual instanceof Stored || actual instanceof Failed;
    }
  }

  /** The one that the API server has. */
  private Optional<Try> current = Optional.empty();

  /** This includes those that were discarded, until their kubelets hear of that. */
  private final List<Try> running = new ArrayList<>();

  private final World world;
  private int started;

  BackupTries(World world) {
    this.world = world;
  }

  @Override
  public Optional<BackupTry> find(ClusterRef cluster) {
    return current.map(
        one ->
            new BackupTry(
                one.uid,
                Optional.of(one.order.place()),
                one.createdAt,
                one.createdAt.plus(one.order.limit()),
                one.machine.map(machine -> machine.node),
                one.removalDue,
                one.order.requests(),
                one.reported));
  }

  @Override
  public Outcome start(ClusterRef cluster, BackupOrder order) {
    if (current.isPresent()) {
      throw new PortFailure("create the pod of a backup", "it exists");
    }
    if (world.kube.refusesPods) {
      return Outcome.refused(ControlPlane.REFUSAL);
    }
    world.report.count("tries to back up");
    current = Optional.of(new Try("try-" + ++started, order, world.now()));
    running.add(current.get());
    return Outcome.done();
  }

  @Override
  public void completeStart(ClusterRef cluster, String uid) {
    // Members in a story ask for no certificate.
  }

  @Override
  public void discard(ClusterRef cluster, String uid) {
    current = current.filter(one -> !one.uid.equals(uid));
  }

  void evict() {
    current.ifPresent(
        one ->
            one.removalDue =
                one.removalDue.or(() -> Optional.of(world.now().plusSeconds(GRACE_SECONDS))));
    world.checks.backups.hindered();
  }

  /** The machine of the current try, if it has one. */
  Optional<Machine> machine() {
    return current.flatMap(one -> one.machine);
  }

  void second() {
    List.copyOf(running).forEach(this::second);
  }

  private void second(Try pod) {
    boolean known = current.equals(Optional.of(pod));
    Machine machine = pod.machine.or(this::schedule).orElse(null);
    pod.machine = Optional.ofNullable(machine);
    boolean inTouch =
        machine != null
            && machine.on
            && machine.exists
            && world.net.talk(machine.place, Network.API);
    pod.leftOver = machine == null || machine.exists ? 0 : pod.leftOver + 1;
    boolean ended = (machine == null || inTouch) && (!known || pod.removalDue.isPresent());
    if (ended || pod.leftOver > ControlPlane.COLLECTED_AFTER) {
      running.remove(pod);
      discard(World.CLUSTER, pod.uid);
      return;
    }
    if (machine == null) {
      world.checks.backups.hindered();
      return;
    }
    if (!pod.hasEnded()) {
      work(pod, machine, inTouch);
    }
    if (inTouch) {
      pod.reported = pod.actual;
    }
  }

  /** A new leader knows what is committed once it has committed an entry of its own. */
  private static boolean answersLinearizably(Etcd leader) {
    DataDir data = leader.data;
    return data.commit == data.log.size()
        || (data.commit > 0 && data.log.get(data.commit - 1).term() == data.term);
  }

  /** Each try on another machine. */
  private Optional<Machine> schedule() {
    List<Machine> suitable = world.kube.machines.stream().filter(Machine::takesPods).toList();
    return suitable.isEmpty()
        ? Optional.empty()
        : Optional.of(suitable.get(Math.floorMod(-started, suitable.size())));
  }

  private void work(Try pod, Machine machine, boolean inTouch) {
    if (!machine.on || (pod.step == 0 && !inTouch)) {
      fail(pod, "its node was shut down");
      return;
    }
    pod.actual = new Running("step " + ++pod.step);
    if (pod.step == SNAPSHOT) {
      pod.snapshot =
          world.leaders().stream()
              .filter(one -> world.net.talk(machine.place, one.machine.place))
              .filter(BackupTries::answersLinearizably)
              .findFirst()
              .map(Buckets::snapshot);
      if (pod.snapshot.isEmpty()) {
        fail(pod, "no member gave a usable snapshot");
      }
    } else if (pod.step == STORE && world.buckets.vanished.contains(pod.order.place())) {
      fail(pod, "the bucket does not exist");
    } else if (pod.step == STORE) {
      pod.actual =
          new Stored(world.buckets.store(pod.order, pod.snapshot.orElseThrow()), Optional.empty());
      if (!inTouch) {
        world.checks.backups.hindered();
      }
    }
  }

  private void fail(Try pod, String why) {
    pod.actual = new Failed(why);
    world.checks.backups.hindered();
  }
}
