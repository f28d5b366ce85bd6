package dev.requorum.core.sim;

import dev.requorum.core.engine.Ports;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A cluster in the simulator's world, to which a test does by hand what a story does by chance.
 * Nothing happens in it but in {@link #tick}, and its clock stands still until {@link #advance}.
 * The member of each ordinal is at first on the machine of that number.
 */
public final class Sandbox {

  public static final ClusterRef CLUSTER = World.CLUSTER;

  /** A pod template with a typo: no pod that is made of it starts. */
  public static final int MISTAKEN_TEMPLATE = 13;

  final World world;
  private final List<String> acts = new ArrayList<>();
  private final Set<Integer> muted = new TreeSet<>();
  private int island;

  Sandbox(int size, int template, Volume.Kind storage) {
    world = new World(Setup.quiet(size, storage), 1, new Report(false));
    world.byHand = true;
    world.kube.editTemplate(template);
    tick();
    tick();
  }

  /** A cluster of so many members, all of them started and healthy; nobody operates it yet. */
  public static Sandbox of(int size) {
    Sandbox sandbox = of(size, 1);
    sandbox.write();
    return sandbox;
  }

  /** The same made of this template, whether or not any member starts. */
  public static Sandbox of(int size, int template) {
    return new Sandbox(size, template, Volume.Kind.LOCAL);
  }

  /** The ports of one more operator. */
  public Ports ports() {
    Ports ports = new OperatorProcess(world, 0).ports(world::timeOnMachines);
    return Interceptor.around(ports, this::note);
  }

  private Object note(Interceptor.Call call) throws Throwable {
    if (call.isAct()) {
      acts.add(call.inWords());
    }
    return call.proceed();
  }

  public ClusterGoal goal() {
    return world.goal();
  }

  // What a test does to it.

  /** One second of everybody's work; the clock stands still. */
  public void tick() {
    world.second();
  }

  public void advance(Duration duration) {
    world.clocksAhead = world.clocksAhead.plus(duration);
  }

  public void askForSize(int wanted) {
    world.size = wanted;
  }

  /** How the cluster is to be rebuilt; by force where nothing else is said. */
  public Sandbox by(Strategy wanted) {
    world.strategy = wanted;
    return this;
  }

  /** From now on a member that is started serves no clients before it has seen a leader. */
  public Sandbox startedMembersWait() {
    world.openEarly = false;
    return this;
  }

  public void askFor(RecoveryWish.Mode wanted) {
    world.mode = wanted;
  }

  public void approve(String plan) {
    world.approved = Optional.of(plan);
  }

  public void acknowledge(String incident) {
    world.acknowledged = Optional.of(incident);
  }

  /** So many restores from now on are killed in the middle. */
  public void killRestores(int count) {
    world.disks.restoresKilled = count;
  }

  /** A human deletes the pod of a restore. */
  public void deleteRestorePod() {
    world.kube.restore.ifPresent(Pod::delete);
  }

  /** One write; false where nobody could acknowledge it. */
  public boolean write() {
    boolean acknowledged = world.write();
    world.raft.second();
    return acknowledged;
  }

  /** Deletes the member's pod by force, and its claim with the data. */
  public void loseVolume(int ordinal) {
    world.member(ordinal).loseVolume();
    deletePodByForce(ordinal);
  }

  /** The same, but the PersistentVolume stays. */
  public void loseClaim(int ordinal) {
    world.member(ordinal).keepVolume();
    loseVolume(ordinal);
  }

  /** Somebody has the volume that the member had bound to a new claim. */
  public void bringBack(int ordinal) {
    world.member(ordinal).bringBack();
  }

  /** A backup is taken, if there is a quorum. */
  public void backUp() {
    world.buckets.backUp(world.timeOnMachines());
  }

  /** A human asks for the cluster to go back to its newest backup. */
  public void askForRestore() {
    world.restores.ask(0, 0, world.timeOnMachines());
  }

  public void approveRestore() {
    world.restores.approve();
  }

  public void deleteRestoreRequests() {
    world.restores.open.clear();
  }

  /** Damages the backup that has so many later ones. */
  public void damageBackup(int later) {
    world.buckets.damage(later);
  }

  public void repairBackups() {
    world.buckets.damaged.clear();
  }

  /** The backups are on a volume that only the nodes in the zone of this member can mount. */
  public void keepBackupsBeside(int ordinal) {
    world.kube.zoneOfBackups = Optional.of(world.machine(ordinal).zone);
  }

  /** Its process ends at once where its kubelet hears of it. */
  public void deletePodByForce(int ordinal) {
    world.member(ordinal).deletePodByForce();
    Optional<Etcd> process = world.member(ordinal).process();
    if (process.isPresent() && world.net.talk(process.get().machine.place, Network.API)) {
      world.etcd.stop(process.get().pod);
      world.raft.second();
    }
  }

  /** The member's process dies and does not start again with the data it has. */
  public void breakProcess(int ordinal) {
    world.member(ordinal).breakProcess();
    world.raft.second();
  }

  /** From now on, {@link #ports} reads disks and compares hashes. */
  public Sandbox readingDisks() {
    world.readsDisks = true;
    return this;
  }

  /** Its etcd dies, and cannot start on its database. */
  public void damageDatabase(int ordinal) {
    world.member(ordinal).damage(data -> data.databaseDamaged = true);
    world.raft.second();
  }

  /** Its etcd dies, and cannot start on its WAL. */
  public void damageWal(int ordinal) {
    world.member(ordinal).damage(data -> data.walDamaged = true);
    world.raft.second();
  }

  /** Its etcd dies, and its files are gone from its volume. */
  public void emptyVolume(int ordinal) {
    world.member(ordinal).empty();
    world.raft.second();
  }

  /** Its disk changes a value, and etcd does not notice. */
  public void changeValue(int ordinal) {
    world.member(ordinal).data().ifPresent(data -> data.corrupt = true);
  }

  public void askForComparison() {
    world.compareAfter = Optional.of(world.timeOnMachines());
  }

  public void chooseSurvivor(int ordinal) {
    world.chosen = Optional.of(ordinal);
  }

  /** Kills all members right after a write was acknowledged, which only their logs have then. */
  public void cutPowerAfterWrite() {
    world.write();
    world.running().forEach(world.etcd::kill);
  }

  public void failDrains() {
    world.disks.drainsFail = true;
  }

  public void mendProcess(int ordinal) {
    world.member(ordinal).mend();
  }

  /** Nobody but others that are cut off reaches the member's node; what runs there runs on. */
  public void cutOff(int ordinal) {
    cutOffUnnoticed(ordinal);
    world.machine(ordinal).silentFor = Machine.SILENCE_NOTICED_AFTER;
  }

  /** The same, but the node seems to report for a few more seconds. */
  public void cutOffUnnoticed(int ordinal) {
    island |= 1 << ordinal;
    rewire();
  }

  public void reconnect(int ordinal) {
    island &= ~(1 << ordinal);
    rewire();
    world.kubelets.second();
  }

  /** The node is there and reached again, whatever had become of it. */
  public void reconnectOrAddNode(int ordinal) {
    world.machine(ordinal).powerOn();
    reconnect(ordinal);
  }

  /** The node is gone for good, with all that ran there. */
  public void deleteNode(int ordinal) {
    world.kubelets.deleteNode(world.machine(ordinal));
    world.raft.second();
  }

  /** The member runs on, but answers none of the operators' questions. */
  public void mute(int ordinal) {
    muted.add(ordinal);
    rewire();
  }

  public void unmute(int ordinal) {
    muted.remove(ordinal);
    rewire();
  }

  private void rewire() {
    world.net.healAll();
    world.net.partition(island, Network.PLACES);
    muted.forEach(one -> world.operators.forEach(operator -> world.net.cut(one, operator.place)));
    world.raft.second();
  }

  /** An alarm that every member tells, and every one that is restored from it. */
  public void raise(Alarm alarm) {
    world.etcd.alarms.add(alarm);
  }

  public void lagBehind(int ordinal) {
    world.machine(ordinal).pace = 0;
  }

  public void catchUp(int ordinal) {
    world.machine(ordinal).pace = Integer.MAX_VALUE;
  }

  public void memberListFails(boolean fails) {
    world.etcd.memberList =
        fails ? Optional.of(Fact.unknown("request timed out")) : Optional.empty();
  }

  public void memberListIsEmpty() {
    world.etcd.memberList = Optional.of(Fact.known(List.of()));
  }

  /** Somebody scales the StatefulSet. */
  public void scale(int replicas) {
    world.kube.scale(replicas);
  }

  /** Somebody changes the rest of the pod template; 1 is what it was at first. */
  public void editTemplate(int number) {
    world.kube.editTemplate(number);
  }

  /** The pod template has members serve over TLS. */
  public void serveOverTls() {
    world.kube.serveOverTls();
  }

  /** As a quota or a webhook does. */
  public void refusePods(boolean refused) {
    world.kube.refusesPods = refused;
  }

  public void hide(WorkloadPart part) {
    world.kube.unreadable.add(part);
  }

  public void showEverything() {
    world.kube.unreadable.clear();
  }

  // What is true of it.

  public RecoveryRecord record() {
    return world.record();
  }

  public List<RecoveryRecord> recordsStored() {
    return List.copyOf(world.records.all);
  }

  public StatefulSetView statefulSet() {
    return world.kube.statefulSet();
  }

  public Optional<InitialCluster> initialCluster() {
    return world.kube.initialCluster;
  }

  public List<Announcement> announcements() {
    return List.copyOf(world.records.announced.values());
  }

  /** Every act that was asked for, in order, as a word or two. */
  public List<String> acts() {
    return List.copyOf(acts);
  }

  /** What should never have been. */
  public List<String> wrongs() {
    return List.copyOf(world.report.wrongs);
  }

  /** True where every member that is asked for is a voter, runs, and follows one leader. */
  public boolean isWhole() {
    return world.isWhole();
  }

  /** True where every pod was made of today's template. */
  public boolean isRolledOut() {
    return world.kube.pods.values().stream()
        .allMatch(pod -> !pod.terminating && pod.template.equals(world.kube.template));
  }

  /** How often the cluster began anew from one member. */
  public int timesRebuilt() {
    return world.lives.rebuilt().size();
  }

  public boolean hasLeaderAnywhere() {
    return !world.leaders().isEmpty();
  }

  /** The revision that clients see; empty where there is no leader. */
  public Optional<Long> revision() {
    return world.leaders().stream().findFirst().map(leader -> leader.data.revision);
  }

  public String claimUid(int ordinal) {
    return world.member(ordinal).claim().map(claim -> claim.uid).orElse("none");
  }

  /** Whether what was on this claim before the incident is there, and marked as to be kept. */
  public boolean keepsFormerData(String claimUid, String incident) {
    Claim claim = world.kube.everyClaim.get(claimUid);
    return claim != null
        && claim.marks.kept().stream()
            .filter(kept -> kept.incident().equals(incident))
            .anyMatch(kept -> claim.data(kept.directory()).isPresent());
  }

  /** The owner asks that a rebuild keeps all leases. */
  public void keepAllLeases() {
    world.longestSession = Optional.empty();
  }
}
