package dev.requorum.core.sim;

import dev.requorum.core.backup.CatchUp;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogPod.State;
import dev.requorum.ports.backup.LogPods;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.task.TimelineStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;

/** The pods that store the log: as the API server has them, and as they run on their machines. */
final class LogShippers implements LogPods {

  private static final class Shipper {
    final String uid;
    final LogOrder order;
    final BackupPlace place;
    final Instant createdAt;
    final List<StoredLogs.Revision> backlog = new ArrayList<>();
    Optional<Machine> machine = Optional.empty();
    Optional<StoredLogs.Revision> last = Optional.empty();
    Optional<Instant> confirmedAt = Optional.empty();
    Optional<Instant> completeAt = Optional.empty();
    Optional<TimelineStart> start;
    Optional<LogProgress> beforeGap = Optional.empty();
    Optional<String> whyGap = Optional.empty();
    long leftOut;

    /** Whether its watches bring nothing, until it leaves a gap. */
    boolean stalls;

    int failedWatches;
    long stored;
    boolean runs;
    State actual = State.UNDER_WAY;
    State reported = State.UNDER_WAY;
    String why = "its pod does not answer";

    /** For how long its oldest revision has waited, in seconds. */
    int waited;

    Shipper(String uid, LogOrder order, BackupPlace place, Instant createdAt) {
      this.uid = uid;
      this.order = order;
      this.place = place;
      this.createdAt = createdAt;
      stored = order.after();
      start = order.start();
    }

    long received() {
      return last.map(StoredLogs.Revision::number).orElse(Math.max(order.after(), leftOut));
    }

    void end(State state, String cause) {
      if (actual == State.UNDER_WAY) {
        actual = state;
        why = cause;
        runs = false;
      }
    }
  }

  /** Changes with each change of a user. */
  long revisionOfUsers = 1;

  /** The one that the API server has. */
  private Optional<Shipper> current = Optional.empty();

  /** This includes those that were discarded, until their kubelets hear of that. */
  private final List<Shipper> running = new ArrayList<>();

  private final World world;
  private int started;

  LogShippers(World world) {
    this.world = world;
  }

  @Override
  public Optional<LogPod> find(ClusterRef cluster) {
    return current.map(
        one ->
            new LogPod(
                    one.uid,
                    one.createdAt,
                    one.order.timeline(),
                    one.order.members().keySet(),
                    !one.place.equals(world.buckets.current),
                    one.reported,
                    answers(one)
                        ? Fact.known(one.beforeGap.orElse(progress(one)))
                        : Fact.unknown(one.why))
                .withClientUrls(one.order.members().values())
                .withGap(
                    one.whyGap
                        .filter(any -> answers(one))
                        .map(why -> new LogGap(one.leftOut, why, progress(one)))));
  }

  private boolean answers(Shipper pod) {
    return pod.runs && isInTouch(pod);
  }

  private LogProgress progress(Shipper pod) {
    return new LogProgress(
        pod.stored, pod.completeAt, OptionalLong.of(revisionOfUsers), Optional.empty());
  }

  @Override
  public Outcome start(ClusterRef cluster, LogOrder order) {
    if (current.isPresent()) {
      throw new PortFailure("create the pod of the log", "it exists");
    }
    if (world.kube.refusesPods) {
      return Outcome.refused(ControlPlane.REFUSAL);
    }
    world.report.count("pods of logs");
    current =
        Optional.of(new Shipper("log-" + ++started, order, world.buckets.current, world.now()));
    running.add(current.get());
    return Outcome.done();
  }

  @Override
  public void discard(ClusterRef cluster, String uid) {
    current = current.filter(one -> !one.uid.equals(uid));
  }

  /** What it has not stored is lost. */
  void kill() {
    current.ifPresent(pod -> pod.end(State.GONE, "OOMKilled"));
  }

  void overtake() {
    current.ifPresent(pod -> pod.end(State.LOG_ENDED, "etcd has compacted its history"));
  }

  void stall() {
    current.ifPresent(pod -> pod.stalls = true);
  }

  Optional<Machine> machine() {
    return current.flatMap(one -> one.machine);
  }

  boolean follows() {
    return current.flatMap(one -> one.completeAt).isPresent();
  }

  void second() {
    List.copyOf(running).forEach(this::second);
  }

  private void second(Shipper pod) {
    pod.machine = pod.machine.or(this::schedule);
    boolean inTouch = isInTouch(pod);
    if (!current.equals(Optional.of(pod)) && (inTouch || !pod.runs)) {
      flush(pod);
      running.remove(pod);
      return;
    }
    if (pod.machine.filter(machine -> !machine.on).isPresent()) {
      pod.end(State.GONE, "its node was shut down");
    }
    pod.runs |= inTouch && pod.actual == State.UNDER_WAY;
    if (pod.runs) {
      boolean follows = follow(pod);
      pod.waited = pod.backlog.isEmpty() ? 0 : pod.waited + 1;
      if (!follows || pod.waited == 0 || pod.waited >= pod.order.every().toSeconds()) {
        flush(pod);
      }
    }
    if (inTouch) {
      pod.reported = pod.actual;
    }
  }

  private boolean isInTouch(Shipper pod) {
    return pod.machine.filter(world::isInTouch).isPresent();
  }

  /** Each pod on another machine. */
  private Optional<Machine> schedule() {
    List<Machine> suitable = world.kube.machines.stream().filter(Machine::takesPods).toList();
    return suitable.isEmpty()
        ? Optional.empty()
        : Optional.of(suitable.get(Math.floorMod(-started, suitable.size())));
  }

  /** Returns whether a member with a quorum has given it all revisions. */
  private boolean follow(Shipper pod) {
    int place = pod.machine.orElseThrow().place;
    DataDir data =
        world.leaders().stream()
            .filter(
                one ->
                    pod.order.members().containsKey(one.name)
                        && world.net.talk(place, one.machine.place))
            .map(one -> one.data)
            .filter(one -> one.cluster.equals(pod.order.clusterId()) && !world.etcd.expired)
            .findFirst()
            .orElse(null);
    if (data == null || !storeStart(pod, data)) {
      return false;
    }
    NavigableMap<Long, StoredLogs.Revision> has = StoredLogs.revisionsOf(data, pod.received());
    boolean sameLast =
        pod.last.stream()
            .allMatch(last -> has.getOrDefault(last.number(), last).write() == last.write());
    if (data.revision < pod.received()
        || pod.received() < data.base.orElseThrow().revision()
        || !sameLast) {
      flush(pod);
      pod.end(State.LOG_ENDED, "the cluster has another history than before");
      return false;
    }
    if (pod.stalls && data.revision > pod.received()) {
      CatchUp.USUAL
          .whyNot(pod.received(), data.revision, pod.failedWatches++)
          .ifPresent(why -> leaveGap(pod, data.revision, why));
      return false;
    }
    for (StoredLogs.Revision next : has.tailMap(pod.received(), false).values()) {
      pod.backlog.add(next);
      pod.last = Optional.of(next);
    }
    pod.confirmedAt = Optional.of(world.now());
    return true;
  }

  private void leaveGap(Shipper pod, long last, String why) {
    pod.beforeGap = pod.beforeGap.or(() -> Optional.of(progress(pod)));
    pod.whyGap = Optional.of(why);
    pod.leftOut = last;
    pod.stored = last;
    pod.last = Optional.empty();
    pod.confirmedAt = Optional.empty();
    pod.completeAt = Optional.empty();
    pod.stalls = false;
    pod.failedWatches = 0;
  }

  /** Returns whether the bucket has the start of its order. */
  private boolean storeStart(Shipper pod, DataDir member) {
    Optional<TimelineStart> stored =
        pod.start.flatMap(one -> world.logs.addStart(pod.place, one, member));
    if (stored.isPresent() == pod.start.isPresent()
        && stored.flatMap(TimelineStart::link).equals(pod.start.flatMap(TimelineStart::link))) {
      pod.start = Optional.empty();
    } else if (stored.isPresent()) {
      pod.end(State.LOG_ENDED, "the cluster began with another revision");
    }
    return pod.start.isEmpty();
  }

  private void flush(Shipper pod) {
    if (pod.runs
        && (pod.backlog.isEmpty()
            || world.logs.add(pod.place, pod.order.timeline(), pod.backlog))) {
      pod.backlog.clear();
      pod.waited = 0;
      pod.stored = pod.received();
      pod.completeAt = pod.confirmedAt;
    }
  }
}
