package dev.requorum.core.sim;

import dev.requorum.core.upkeep.CalmVolumes.FormerDirectory;
import dev.requorum.ports.record.Incident;
import java.util.BitSet;
import java.util.Collection;
import java.util.stream.Stream;

record LastCopyStays(World world) implements Invariant {
  static final String PROMISE =
      "The last copy stays: the operator deletes no data that a member uses, and none that has the last copy of a write whose loss nobody has acknowledged";

  void discards(String member, Claim claim) {
    world.report.count("volumes discarded");
    boolean inUse =
        world.leaders().stream()
            .flatMap(leader -> leader.data.members.stream())
            .anyMatch(one -> one.podName().equals(member) && world.dataOf(one).isPresent());
    boolean toKeep =
        world.record().volumesToKeep().contains(claim.uid)
            || claim.marks.kept().stream()
                .anyMatch(
                    kept ->
                        Stream.concat(
                                world.unacknowledged(),
                                world.rebuilding().map(Incident::id).stream())
                            .anyMatch(kept.incident()::equals));
    boolean hasLostLife =
        world
            .unacknowledged()
            .anyMatch(
                incident ->
                    claim.holds(
                        data -> data.epoch.isOf(incident) && world.records.toldLossOf(data.epoch)));
    String act = "discarded the volume of " + member;
    forbid(inUse, "%s, which is a member", act);
    forbid(toKeep || hasLostLife, "%s, which was to be kept", act);
    mustNotBeLastCopy(act, claim.directories.values());
  }

  void discardsAsEmpty(String member, Claim claim) {
    forbid(claim.volume.hadOwnMember, "discarded the volume of %s, which had data", member);
  }

  void removes(FormerDirectory former, Claim claim) {
    forbid(former.name().equals(world.directory()), "removed %s, which members use", former);
    mustNotBeLastCopy("removed " + former, claim.data(former.name()).stream().toList());
  }

  /** A claim that is marked for deletion goes with its pod. */
  void stops(Replica survivor, OperatorProcess operator) {
    boolean doomed =
        world
            .knowable
            .shownTo(operator)
            .flatMap(shown -> shown.doomedClaim(survivor.name()))
            .isPresent();
    forbid(
        doomed && survivor.data().filter(world::isUsable).isPresent(),
        "stopped %s, whose data is on a claim that is being deleted",
        survivor.name());
  }

  void wentBack(OperatorProcess operator, Incident incident) {
    String survivor = incident.survivor().orElseThrow().name();
    Claim claim = world.kube.claims.get(survivor);
    boolean unmarked =
        claim != null
            && !claim.terminating
            && !claim.directories.isEmpty()
            && operator.decidedOn.filter(world.member(survivor)::wasBoundAgainAfter).isEmpty()
            && claim.marks.kept().stream()
                .noneMatch(
                    kept ->
                        kept.incident().equals(incident.id())
                            && kept.directory().equals(world.record().lastKnown().dataDirectory()));
    forbid(unmarked, "went back, and does not keep the former data");
  }

  /** Until a human has acknowledged the loss of a write, the operator must leave a copy of it. */
  private void mustNotBeLastCopy(String act, Collection<DataDir> deleted) {
    BitSet lost = new BitSet();
    world
        .unacknowledged()
        .flatMap(incident -> world.lives.of(incident).stream())
        .map(Epoch::lost)
        .forEach(lost::or);
    world
        .kube
        .claimsWithVolume()
        .flatMap(claim -> claim.directories.values().stream())
        .filter(data -> !deleted.contains(data) && !data.databaseDamaged)
        .forEach(left -> lost.andNot(left.writes));
    forbid(
        deleted.stream().anyMatch(data -> data.writes.intersects(lost)),
        "%s, which has the last copy of lost writes",
        act);
  }
}
