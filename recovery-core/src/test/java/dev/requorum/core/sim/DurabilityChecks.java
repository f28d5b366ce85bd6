package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks what clients were promised. Only a rebuild may lose an acknowledged write, and no former
 * life of the cluster may go on while a later one could.
 */
final class DurabilityChecks {

  /** The newest life that ever had a leader. */
  Epoch newest = new Epoch(0, Optional.empty());

  /** The new directories in which the sessions were ended. */
  final Set<String> withoutSessions = new HashSet<>();

  /** The incidents whose directory a human has preferred to other data, until that serves again. */
  final Set<String> approvedReturns = new HashSet<>();

  private final List<Epoch> epochs = new ArrayList<>(List.of(newest));
  private final Map<String, DataDir> originals = new HashMap<>();
  private final World world;

  DurabilityChecks(World world) {
    this.world = world;
  }

  Epoch begin(Optional<Epoch.Origin> origin) {
    Epoch epoch = new Epoch(epochs.size(), origin);
    epochs.add(epoch);
    return epoch;
  }

  /**
   * Begins a life with the survivor's data, which had this revision in its own life. If a later
   * life has died out, the new one follows that, and loses its writes.
   */
  Epoch rebuild(Epoch ofData, String incident, String survivor, long retained) {
    Epoch parent = isOver(newest) && newest.isOrDescendsFrom(ofData) ? newest : ofData;
    Epoch epoch = begin(Optional.of(new Epoch.Origin(parent, incident, survivor, retained)));
    epoch.raised = ofData.raised;
    return epoch;
  }

  /** Whether none of its members runs, or has a claim with data on which it could start. */
  boolean hasDiedOut(Epoch life) {
    return world.running().noneMatch(one -> one.data.epoch == life)
        && world.kube.claims.values().stream()
            .filter(claim -> world.kube.reachOf(claim.volume) != Reach.GONE)
            .noneMatch(claim -> claim.holds(data -> data.epoch == life && !data.isDamaged()));
  }

  /**
   * The volume of a life that was reported lost can come back at any moment after the members were
   * pointed away from it. {@link #mustNotPassOver} checks what an operator does that can see it.
   */
  private boolean isOver(Epoch life) {
    return hasDiedOut(life)
        || (world.records.toldLossOf(life)
            && world.running().noneMatch(one -> one.data.epoch == life)
            && world.claimedData().noneMatch(data -> data.epoch == life));
  }

  /** No decision may turn to other data while the look shows the volume of the newest life. */
  void mustNotPassOver(Observation seen, RecoveryRecord before, Decision decision) {
    if (!world.records.toldLossOf(newest) || !isShown(newest, seen.workload())) {
      return;
    }
    boolean pointsAway =
        decision.action() instanceof Action.WriteInitialCluster write
            && isIn(newest, seen.workload().told().flatMap(InitialCluster::directory))
            && !isIn(newest, write.content().directory());
    boolean canBeStored = before.equals(world.record());
    boolean adoptsOther =
        canBeStored
            && !mayHaveBeenStartedByHand(before)
            && before.ongoing().flatMap(Incident::noReturnAt).isEmpty()
            && decision
                .next()
                .ongoing()
                .filter(one -> one.noReturnAt().isPresent() && !newest.isOf(one.id()))
                // A later directory that comes back may have served as well.
                .filter(one -> !world.records.toldLossAfter(one.id(), newest))
                .isPresent();
    world.forbid(pointsAway || adoptsOther, "turned to other data although %s is back", newest);
  }

  /** No look shows whether a directory that came back has then served, and is the newest itself. */
  private boolean mayHaveBeenStartedByHand(RecoveryRecord record) {
    Optional<String> returned =
        record.ongoing().filter(Incident::hasLostDirectory).flatMap(Incident::newDirectory);
    return returned.isPresent()
        && returned.equals(world.kube.initialCluster.flatMap(InitialCluster::directory))
        && world.kube.generation != world.kube.generationWhenTold;
  }

  private boolean isShown(Epoch life, WorkloadView shown) {
    return world.kube.claims.entrySet().stream()
        .filter(one -> one.getValue().holds(data -> data.epoch == life && !data.isDamaged()))
        .filter(one -> !world.decisionChecks.isFoundAndGivenUp(one.getValue()))
        .anyMatch(
            one ->
                shown
                    .volume(one.getKey())
                    .filter(view -> view.uid().equals(one.getValue().uid))
                    .filter(view -> !view.terminating() && !view.is(Reach.GONE))
                    .isPresent());
  }

  private boolean isIn(Epoch life, Optional<String> directory) {
    return world.kube.claims.values().stream()
        .flatMap(claim -> claim.data(directory).stream())
        .anyMatch(data -> data.epoch == life);
  }

  /** A former life may go on if all later ones are over, and a human was told of each. */
  private void resume(Epoch former) {
    List<Epoch> later =
        rebuilt().stream().filter(one -> !former.isOrDescendsFrom(one) && !one.givenUp).toList();
    if ((former != newest || !later.isEmpty())
        && later.stream().allMatch(one -> isOver(one) && world.records.toldLossOf(one))) {
      world.report.count("former lives that went on");
      later.forEach(one -> one.givenUp = true);
      newest = former;
      world.restores.wentOn(former);
    }
  }

  /** A new directory was made of this data. */
  void offered(String directory, DataDir original) {
    originals.put(directory, original);
  }

  /** Checks what a rebuild says that it is certain to have kept. */
  void mustHaveKept(Kept kept, String directory, Epoch epoch) {
    world.report.count("rebuilds that kept " + kept.word());
    BitSet missing = epoch.lost();
    if (kept == Kept.ALL_OF_ITS_DISK) {
      missing.and(originals.get(directory).writes);
    }
    world.forbid(
        !missing.isEmpty(),
        "told to have kept %s, but lost acknowledged write %d",
        kept.word(),
        missing.nextSetBit(0));
  }

  void acknowledged(DataDir data, int write) {
    if (!data.foreign) {
      world.report.count("acknowledged writes");
      data.epoch.required.set(write);
      mustNotBeSuperseded(data.epoch, "took a write");
    }
  }

  void elected(Etcd winner) {
    Epoch epoch = winner.data.epoch;
    if (winner.data.foreign) {
      return;
    }
    if (!epoch.established) {
      epoch.origin.ifPresent(origin -> inherit(epoch, origin, winner.data));
      world.restores.began(epoch, winner.data);
      epoch.established = true;
      newest = epoch.number > newest.number ? epoch : newest;
    }
    approvedReturns.removeIf(incident -> !epoch.isOf(incident));
    epoch.givenUp &= approvedReturns.isEmpty();
    resume(epoch);
    mustNotBeSuperseded(epoch, "elected " + winner.name);
    mustHaveAllWrites(winner);
  }

  private void inherit(Epoch epoch, Epoch.Origin origin, DataDir data) {
    boolean again = of(origin.incident()).isPresent();
    world.forbid(again, "the cluster was rebuilt twice for incident %s", origin.incident());
    Epoch parent = origin.parent();
    epoch.committedBefore = Math.max(parent.committed - parent.raised, parent.committedBefore);
    epoch.required.or(parent.required);
    epoch.required.and(data.writes);
    epoch.lostWrites = parent.required.cardinality() - epoch.required.cardinality();
  }

  private void mustNotBeSuperseded(Epoch epoch, String what) {
    world.forbid(epoch.givenUp, "%s %s although a former life had gone on", epoch, what);
    for (Epoch other : epochs) {
      boolean fork = other.established && !other.givenUp && !epoch.isOrDescendsFrom(other);
      world.forbid(fork, "%s %s although %s had begun", epoch, what, other);
    }
  }

  void mustHaveAllWrites(Etcd leader) {
    Epoch epoch = leader.data.epoch;
    BitSet missing = (BitSet) epoch.required.clone();
    missing.andNot(leader.data.writes);
    int first = missing.nextSetBit(0);
    world.forbid(
        first >= 0, "%s leads %s without acknowledged write %d", leader.name, epoch, first);
  }

  /** Until a human has acknowledged the loss of a write, the operator must leave a copy of it. */
  void mustNotBeLastCopy(String act, Collection<DataDir> deleted) {
    BitSet lost = new BitSet();
    world
        .unacknowledged()
        .flatMap(incident -> of(incident).stream())
        .map(Epoch::lost)
        .forEach(lost::or);
    world
        .kube
        .claimsWithVolume()
        .flatMap(claim -> claim.directories.values().stream())
        .filter(data -> !deleted.contains(data) && !data.databaseDamaged)
        .forEach(left -> lost.andNot(left.writes));
    world.forbid(
        deleted.stream().anyMatch(data -> data.writes.intersects(lost)),
        "%s, which has the last copy of lost writes",
        act);
  }

  void mustBeUnseen(Epoch epoch, long revision) {
    boolean seen = epochs.stream().anyMatch(other -> other.committed >= revision);
    world.forbid(seen, "%s begins at a revision that clients have seen", epoch);
  }

  /** The life that this incident's rebuild began. */
  Optional<Epoch> of(String incident) {
    return rebuilt().stream().filter(epoch -> epoch.isOf(incident)).findFirst();
  }

  List<Epoch> rebuilt() {
    return epochs.stream().filter(epoch -> epoch.established && epoch.origin.isPresent()).toList();
  }
}
