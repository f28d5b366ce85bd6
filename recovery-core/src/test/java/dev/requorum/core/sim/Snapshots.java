package dev.requorum.core.sim;

import dev.requorum.core.bootstrap.FormerCluster;
import dev.requorum.core.bootstrap.OldClaim;
import dev.requorum.core.growth.FirstMembers;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Copies of the members' volumes, and what happens when they are put back. */
final class Snapshots {

  private static final int TURNS_TO_START = 200;

  private final Map<String, DataDir> taken = new HashMap<>();
  private final World world;
  private long recreatedAt = -1;
  private long lastLed;

  Snapshots(World world) {
    this.world = world;
  }

  void take(Replica member) {
    member
        .data()
        .map(DataDir::copy)
        .ifPresent(
            copy -> {
              copy.copied = false;
              taken.put(member.name(), copy);
            });
  }

  /** Puts back the volume of a follower, if the others are a majority and the copy is behind. */
  void rollBack(Replica member) {
    DataDir copy = taken.remove(member.name());
    boolean behind =
        copy != null
            && member
                .process()
                .filter(
                    one ->
                        !one.leads
                            && one.data.id.equals(copy.id)
                            && one.data.log.size() > copy.log.size())
                .isPresent();
    if (behind && world.isWhole() && world.size > 2) {
      member.kill();
      copy.wentBack = true;
      member.claim().orElseThrow().directories.put(world.directory().orElse(""), copy);
    }
  }

  void memberLeads() {
    lastLed = world.kube.second;
  }

  /** Whether no member has led since the cluster was created again. */
  boolean hasNotServed() {
    return recreatedAt >= lastLed;
  }

  /**
   * Deletes a cluster that was never rebuilt, puts all copies back, and creates it again with so
   * many more members.
   */
  void recreate(Replica late, int more) {
    if (!world.isWhole()
        || world.record().attempts() > 0
        || world.backsUp
        || world.size > world.kube.claims.size()) {
      return;
    }
    world.running().forEach(world.etcd::kill);
    world.kube.podHistory.addAll(world.kube.pods.keySet());
    world.kube.pods.clear();
    taken.forEach(
        (name, copy) -> world.member(name).claim().orElseThrow().directories.put("", copy));
    taken.clear();
    BitSet committed = new BitSet();
    world
        .claimedData()
        .forEach(
            data ->
                data.log.stream()
                    .limit(data.commit)
                    .mapToInt(DataDir.Entry::write)
                    .filter(write -> write >= 0)
                    .forEach(committed::set));
    world.lives.newest.required.and(committed);
    recreatedAt = world.kube.second;
    world.size += more;
    create();
    late.data().ifPresent(data -> data.crashes = true);
    world.pass(Duration.ofSeconds(5));
    late.mend();
    start(world.operator(0));
  }

  private void create() {
    List<OldClaim> claims =
        world.kube.claims.entrySet().stream()
            .map(one -> read(one.getKey(), one.getValue()))
            .toList();
    FormerCluster.Start start =
        (FormerCluster.Start) new FormerCluster(claims, Optional.empty()).decide();
    world.report.count(
        start.known().isPresent() ? "starts on different moments" : "starts on one history");
    RecoveryRecord record =
        RecoveryRecord.empty().withLastKnown(start.known().orElseGet(LastKnown::nothing));
    world.records.all.add(record);
    world.kube.olderThanSet = claims.stream().map(OldClaim::uid).collect(Collectors.toSet());
    Set<Integer> ordinals =
        claims.stream().map(claim -> World.ordinal(claim.member())).collect(Collectors.toSet());
    world.kube.window =
        new FirstMembers(world.goal(), record, ordinals, start.directory()).window();
    world.kube.generation++;
  }

  private OldClaim read(String member, Claim claim) {
    DataDir data = claim.data(Optional.empty()).orElseThrow();
    FoundData found =
        new FoundData(
            member,
            Optional.of(world.diskPods.content(Optional.of(data))),
            data.term,
            data.raftIndex(),
            data.members.stream().collect(Collectors.toMap(Member::podName, Member::id)),
            Optional.empty());
    return new OldClaim(member, "etcd-data-" + member, claim.uid, List.of(found));
  }

  private void start(OperatorProcess operator) {
    for (int turn = 0; turn < TURNS_TO_START && !world.report.failed(); turn++) {
      new Owner(world).consent();
      operator.step();
      world.checks.firstData.startsOnFormerVolumes(operator.last);
      if (operator.last.reason() == Reason.AS_DESIRED) {
        return;
      }
    }
    world.checks.comesBack.broken(
        "never started on its former volumes: %s", operator.last.message());
  }
}
