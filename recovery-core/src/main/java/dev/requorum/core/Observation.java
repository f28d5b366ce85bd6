package dev.requorum.core;

import dev.requorum.ports.Additions;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Uptime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The input of one turn: the goal, and the state that Kubernetes and etcd reported.
 *
 * @param at when the observation ended. A decision reads no clock
 * @param restore the restore that is under way or has ended; unknown if it was not looked for
 * @param refusal why Kubernetes refuses what a rebuild creates; a known empty if it does not, or no
 *     rebuild is about to begin
 * @param remains what the cluster can be rebuilt from if no member has its data; otherwise nothing
 * @param disks the readings of the members' disks, including those that are out of date
 * @param hashes the voters' hashes at one revision, if a comparison has ended with this observation
 * @param log the continuous log. It is looked for only when a restore is about to be ordered
 * @param additions holds {@link #uptime}, {@link #unchangedPods} and {@link #keptVolumes}
 */
public record Observation(
    Instant at,
    ClusterGoal goal,
    WorkloadView workload,
    EtcdView etcd,
    Fact<Optional<RestoreView>> restore,
    Fact<Optional<String>> refusal,
    Fact<Remains> remains,
    Fact<List<DiskReading>> disks,
    Optional<Map<MemberId, DataHash>> hashes,
    Fact<Optional<LogRecord.Chain>> log,
    Additions additions) {

  private static final Additions.Key<Uptime> UPTIME = new Additions.Key<>("uptime", Uptime.class);
  private static final Additions.Key<UnchangedPods> UNCHANGED_PODS =
      new Additions.Key<>("unchangedPods", UnchangedPods.class);

  private static final Additions.Key<KeptVolumes> KEPT_VOLUMES =
      new Additions.Key<>("keptVolumes", KeptVolumes.class);

  private record KeptVolumes(Set<String> claimUids) {}

  private record UnchangedPods(Set<String> names) {}

  /** Creates an observation without additions. */
  public Observation(
      Instant at,
      ClusterGoal goal,
      WorkloadView workload,
      EtcdView etcd,
      Fact<Optional<RestoreView>> restore,
      Fact<Optional<String>> refusal,
      Fact<Remains> remains,
      Fact<List<DiskReading>> disks,
      Optional<Map<MemberId, DataHash>> hashes,
      Fact<Optional<LogRecord.Chain>> log) {
    this(at, goal, workload, etcd, restore, refusal, remains, disks, hashes, log, Additions.none());
  }

  /** Creates an observation without a continuous log. */
  public Observation(
      Instant at,
      ClusterGoal goal,
      WorkloadView workload,
      EtcdView etcd,
      Fact<Optional<RestoreView>> restore,
      Fact<Optional<String>> refusal,
      Fact<Remains> remains,
      Fact<List<DiskReading>> disks,
      Optional<Map<MemberId, DataHash>> hashes) {
    this(
        at,
        goal,
        workload,
        etcd,
        restore,
        refusal,
        remains,
        disks,
        hashes,
        Fact.known(Optional.empty()));
  }

  /** Creates an observation without readings and hashes. */
  public Observation(
      Instant at,
      ClusterGoal goal,
      WorkloadView workload,
      EtcdView etcd,
      Fact<Optional<RestoreView>> restore,
      Fact<Optional<String>> refusal,
      Fact<Remains> remains) {
    this(
        at,
        goal,
        workload,
        etcd,
        restore,
        refusal,
        remains,
        Fact.known(List.of()),
        Optional.empty());
  }

  /** Creates an observation without remains. */
  public Observation(
      Instant at,
      ClusterGoal goal,
      WorkloadView workload,
      EtcdView etcd,
      Fact<Optional<RestoreView>> restore,
      Fact<Optional<String>> refusal) {
    this(at, goal, workload, etcd, restore, refusal, Fact.known(Remains.nothing()));
  }

  /** Creates an observation without a refusal. */
  public Observation(
      Instant at,
      ClusterGoal goal,
      WorkloadView workload,
      EtcdView etcd,
      Fact<Optional<RestoreView>> restore) {
    this(at, goal, workload, etcd, restore, Fact.known(Optional.empty()));
  }

  /** Creates an observation with an unknown restore. */
  public Observation(Instant at, ClusterGoal goal, WorkloadView workload, EtcdView etcd) {
    this(at, goal, workload, etcd, Fact.unknown("not looked for"));
  }

  /**
   * Predicts the observation after this action; empty if the caller must observe again. A member
   * configured to start a new cluster would do so even on an empty volume, so its volume must be
   * checked again.
   */
  public Optional<Observation> after(Action done) {
    if (done instanceof Action.MarkVolumes mark) {
      return Optional.of(with(workload.marked(mark.marks())));
    }
    return done instanceof Action.WriteInitialCluster write
            && write.content().state() == InitialCluster.State.EXISTING
        ? Optional.of(with(workload.telling(write.content())))
        : Optional.empty();
  }

  /** Returns a copy with a later view of etcd. */
  public Observation with(Instant now, EtcdView next) {
    return new Observation(
        now,
        goal,
        workload,
        next,
        restore,
        refusal,
        remains,
        disks,
        Optional.empty(),
        log,
        additions);
  }

  /** Returns a copy with the result of a rebuild's dry run. */
  public Observation rehearsed(Fact<Optional<String>> answer) {
    return new Observation(
        at, goal, workload, etcd, restore, answer, remains, disks, hashes, log, additions);
  }

  public Observation with(Fact<Remains> found) {
    return new Observation(
        at, goal, workload, etcd, restore, refusal, found, disks, hashes, log, additions);
  }

  public Observation withDisks(Fact<List<DiskReading>> found) {
    return new Observation(
        at, goal, workload, etcd, restore, refusal, remains, found, hashes, log, additions);
  }

  public Observation withHashes(Optional<Map<MemberId, DataHash>> found) {
    return new Observation(
        at, goal, workload, etcd, restore, refusal, remains, disks, found, log, additions);
  }

  public Observation withLog(Fact<Optional<LogRecord.Chain>> found) {
    return new Observation(
        at, goal, workload, etcd, restore, refusal, remains, disks, hashes, found, additions);
  }

  /** That of the observing process when the observation ended. */
  public Optional<Uptime> uptime() {
    return additions.get(UPTIME);
  }

  public Observation withUptime(Optional<Uptime> uptime) {
    return with(additions.with(UPTIME, uptime));
  }

  /**
   * The members whose pods are known not to have been created or deleted since the incident's last
   * recorded look.
   */
  public Set<String> unchangedPods() {
    return additions.get(UNCHANGED_PODS).map(UnchangedPods::names).orElse(Set.of());
  }

  public Observation withUnchangedPods(Set<String> names) {
    return with(additions.with(UNCHANGED_PODS, Optional.of(new UnchangedPods(Set.copyOf(names)))));
  }

  /** The uids of the deleted claims whose volumes are known to outlive them. */
  public Set<String> keptVolumes() {
    return additions.get(KEPT_VOLUMES).map(KeptVolumes::claimUids).orElse(Set.of());
  }

  public Observation withKeptVolumes(Set<String> claimUids) {
    KeptVolumes all = new KeptVolumes(Set.copyOf(claimUids));
    return with(
        additions.with(KEPT_VOLUMES, claimUids.isEmpty() ? Optional.empty() : Optional.of(all)));
  }

  private Observation with(Additions next) {
    return new Observation(
        at, goal, workload, etcd, restore, refusal, remains, disks, hashes, log, next);
  }

  private Observation with(WorkloadView next) {
    return new Observation(
        at, goal, next, etcd, restore, refusal, remains, disks, Optional.empty(), log, additions);
  }
}
