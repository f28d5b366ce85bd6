package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The pod, claim, process and data that have a member's name now, and what can happen to them. */
record Replica(World world, String name) {

  Optional<Pod> pod() {
    return world.kube.pod(name);
  }

  Optional<Claim> claim() {
    return world.kube.claim(name);
  }

  Optional<Volume> volume() {
    return claim().map(claim -> claim.volume);
  }

  Optional<DataDir> data() {
    return claim().flatMap(claim -> claim.data(world.directory()));
  }

  Optional<Etcd> process() {
    return world.running().filter(one -> one.name.equals(name)).findFirst();
  }

  /** Whether it has the volume that this claim has or had. */
  boolean hasVolumeOf(String claimUid) {
    return volume().equals(Optional.of(world.kube.everyClaim.get(claimUid).volume));
  }

  /** A human has bound its volume to a new claim after the instant that this look shows. */
  boolean wasBoundAgainAfter(WorkloadView look) {
    Claim claim = claim().orElseThrow();
    return world.kube.wasBoundAgain(claim.volume)
        && look.volume(name).filter(one -> one.uid().equals(claim.uid)).isEmpty();
  }

  void kill() {
    process().ifPresent(world.etcd::kill);
  }

  /** Its etcd dies, and again at each start with this data. */
  void breakProcess() {
    data().ifPresent(data -> data.crashes = true);
    kill();
  }

  void damage(Consumer<DataDir> how) {
    data().ifPresent(how.andThen(data -> data.repaired = false));
    killAllOn(data());
  }

  /**
   * Spares a member whose kubelet was cut off before it heard of the seal, which no operator can
   * know. Other kubelets have heard of it by now.
   */
  void empty() {
    world.kube.machines.stream()
        .filter(world::isInTouch)
        .forEach(one -> one.told = world.kube.initialCluster);
    boolean unsealed =
        world.kube.machines.stream()
            .filter(one -> one.assigned.stream().anyMatch(pod -> pod.name.equals(name)))
            .anyMatch(one -> !one.told.equals(world.kube.initialCluster) && admits(one.told));
    if (!unsealed) {
      killAllOn(data());
      claim().ifPresent(claim -> world.disks.empty(claim, world.directory()));
    }
  }

  private void killAllOn(Optional<DataDir> files) {
    world.running().filter(one -> files.equals(Optional.of(one.data))).forEach(world.etcd::kill);
  }

  void mend() {
    data().ifPresent(data -> data.crashes = false);
  }

  void hang(boolean hangs) {
    process().ifPresent(one -> one.hangs = hangs);
  }

  void corrupt() {
    data().ifPresent(data -> corrupt(data.id));
  }

  /** A copy of its data is corrupt, too: no etcd raises an alarm while the copy is made. */
  private void corrupt(MemberId id) {
    claim().orElseThrow().directories.values().forEach(data -> data.corrupt |= data.id.equals(id));
    world.etcd.alarms.add(new Alarm(id, Alarm.Kind.CORRUPT));
  }

  /**
   * Replaces its data by that of another cluster, which is far ahead. Spares a survivor, also one
   * that a human has only chosen.
   */
  void makeForeign() {
    if (claim().isEmpty()
        || world.isSurvivor(name)
        || world.chosen.equals(Optional.of(World.ordinal(name)))) {
      return;
    }
    kill();
    int ordinal = World.ordinal(name);
    // One on a former claim may still run, and is another member.
    MemberId id = new MemberId(0x1000L * world.kube.everyClaim.size() + 0xf00 + ordinal);
    Member alone = new Member(id, name, List.of(world.goal().peerUrl(ordinal)), false);
    DataDir.Base base = new DataDir.Base(100_000, List.of(alone), new BitSet());
    DataDir data = new DataDir(id, new ClusterId(0xf0), base, new Epoch(-1, Optional.empty()));
    data.term = 1000;
    data.foreign = true;
    data.overwroteBadData = data().map(DataDir::isBad).orElse(true);
    claim().get().directories.put(world.directory().orElse(""), data);
  }

  private boolean admits(Optional<InitialCluster> told) {
    return told.filter(
            one -> one.state() == InitialCluster.State.EXISTING || one.directory().isEmpty())
        .filter(one -> one.names(name))
        .isPresent();
  }

  void deletePodByForce() {
    pod().ifPresent(world.kube::remove);
  }

  void loseVolume() {
    world.kube.claims.remove(name);
    deletePodByForce();
  }

  /** Deletes its claim, which stays for as long as a pod uses it. */
  void doomVolume() {
    if (pod().isEmpty()) {
      loseVolume();
    }
    claim().ifPresent(claim -> claim.terminating = true);
  }

  void rejectVolume() {
    claim().ifPresent(claim -> claim.unwanted = true);
  }

  void keepVolume() {
    volume().ifPresent(volume -> volume.kept = true);
  }

  /** Binds the volume that the member was last seen with to a new claim, if its disk is left. */
  void bringBack() {
    formerVolume().ifPresent(this::bindAgain);
  }

  Optional<Volume> formerVolume() {
    return world.record().lastKnown().members().stream()
        .filter(one -> one.name().equals(name))
        .flatMap(one -> one.volumeUid().stream())
        .map(claim -> world.kube.everyClaim.get(claim).volume)
        .filter(volume -> !volume.destroyed && !volume().equals(Optional.of(volume)))
        .findFirst();
  }

  void bringBackLate() {
    volumeFromBeforeRebuild().ifPresent(this::bindAgain);
  }

  /** A lost one that has neither the directory on record nor the one in use. */
  Optional<Volume> volumeFromBeforeRebuild() {
    Optional<String> onRecord = world.record().lastKnown().dataDirectory();
    return world.kube.everyClaim.values().stream()
        .filter(claim -> !claim.volume.destroyed && !world.kube.claims.containsValue(claim))
        .filter(claim -> claim.data(onRecord).or(() -> claim.data(world.directory())).isEmpty())
        .filter(claim -> claim.holds(this::wasOwn))
        .map(claim -> claim.volume)
        .findFirst();
  }

  private boolean wasOwn(DataDir data) {
    return data.listed(data.id).filter(own -> own.podName().equals(name)).isPresent();
  }

  private void bindAgain(Volume volume) {
    loseVolume();
    Claim claim = world.kube.ensureClaim(name, world.timeOnMachines());
    for (Claim former : world.kube.claimsOf(volume).toList()) {
      claim.directories.putAll(former.directories);
      former.directories.clear();
    }
    claim.volume = volume;
    volume.claimUid = claim.uid;
  }
}
