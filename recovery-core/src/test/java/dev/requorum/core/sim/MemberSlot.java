package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The pod, claim, process and data that have a member's name now, and what can happen to them. */
record MemberSlot(World world, String name) {

  Optional<Pod> pod() {
    return world.kube.pod(name);
  }

  Optional<String> claimUid() {
    return world.kube.claim(name).map(Kube.Claim::uid);
  }

  Optional<Volume> volume() {
    return claimUid().map(world.kube.volumes::get);
  }

  Optional<Store> data() {
    return claimUid().flatMap(world::dataOn);
  }

  Optional<Etcd> process() {
    return world.running().filter(one -> one.name.equals(name)).findFirst();
  }

  /** Whether it has the volume that this claim has or had. */
  boolean hasVolumeOf(String claimUid) {
    return volume().equals(Optional.of(world.kube.volumes.get(claimUid)));
  }

  void kill() {
    process().ifPresent(one -> world.members.stop(one.pod, false));
  }

  /** Its etcd dies, and again at each start with this data. */
  void breakProcess() {
    data().ifPresent(store -> store.crashes = true);
    kill();
  }

  void mend() {
    data().ifPresent(store -> store.crashes = false);
  }

  void corrupt() {
    data().ifPresent(store -> store.corrupt = true);
    data().ifPresent(store -> world.members.alarms.add(new Alarm(store.id, Alarm.Kind.CORRUPT)));
  }

  /** Replaces its data by that of another cluster, which is far ahead. Spares a survivor. */
  void makeForeign() {
    if (claimUid().isEmpty() || world.isSurvivor(name)) {
      return;
    }
    kill();
    int ordinal = World.ordinal(name);
    MemberId id = new MemberId(0xf00 + ordinal);
    Member alone = new Member(id, name, List.of(world.goal().peerUrl(ordinal)), false);
    Store.Base base = new Store.Base(100_000, List.of(alone), new BitSet());
    Store store = new Store(id, new ClusterId(0xf0), base, new Epoch(-1, Optional.empty()));
    store.term = 1000;
    store.foreign = true;
    world.disks.put(claimUid().get(), world.directory(), store);
  }

  /**
   * Is empty while the member is told to start alone, even with an empty disk. Stories delete
   * nothing of it then, because no operator could be fast enough.
   */
  Optional<MemberSlot> unlessStartingAlone() {
    InitialCluster told = world.kube.initialCluster.orElseThrow();
    boolean alone = told.state() == InitialCluster.State.NEW && told.members().containsKey(name);
    return alone ? Optional.empty() : Optional.of(this);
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
    claimUid().ifPresent(uid -> world.kube.claims.put(name, new Kube.Claim(uid, true)));
  }

  void keepVolume() {
    volume().ifPresent(volume -> volume.kept = true);
  }

  /** Binds the volume that the member was last seen with to a new claim, if its disk is left. */
  void bringBack() {
    world.record().lastKnown().members().stream()
        .filter(one -> one.name().equals(name))
        .flatMap(one -> one.volumeUid().stream())
        .filter(claim -> !world.kube.volumes.get(claim).destroyed && !hasVolumeOf(claim))
        .findFirst()
        .ifPresent(this::bindAgain);
  }

  private void bindAgain(String formerClaim) {
    deletePodByForce();
    List<String> before = world.kube.sameVolume(formerClaim);
    String claim = world.kube.bind(name, world.kube.volumes.get(formerClaim));
    before.forEach(former -> world.disks.move(former, claim));
  }
}
