package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The lives of the cluster, and the writes that clients were promised in each. */
final class Lives {
  /** The newest life that ever had a leader. */
  Epoch newest = new Epoch(0, Optional.empty());

  /** The new directories in which the sessions were ended. */
  final Set<String> withoutSessions = new HashSet<>();

  /** The incidents whose directory a human has preferred to other data, until that serves again. */
  final Set<String> approvedReturns = new HashSet<>();

  private final List<Epoch> epochs = new ArrayList<>(List.of(newest));
  private final Map<String, DataDir> originals = new HashMap<>();
  private final World world;

  Lives(World world) {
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
   * pointed away from it. {@link LatestData} checks what an operator does that can see it.
   */
  private boolean isOver(Epoch life) {
    return hasDiedOut(life)
        || (world.records.toldLossOf(life)
            && world.running().noneMatch(one -> one.data.epoch == life)
            && world.claimedData().noneMatch(data -> data.epoch == life));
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

  DataDir originalOf(String directory) {
    return originals.get(directory);
  }

  void acknowledged(DataDir data, int write) {
    if (!data.foreign) {
      world.report.count("acknowledged writes");
      data.epoch.required.set(write);
      world.checks.noFork.serves(data.epoch, "took a write");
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
    world.checks.noFork.serves(epoch, "elected " + winner.name);
    world.checks.noLostWrite.leads(winner);
  }

  private void inherit(Epoch epoch, Epoch.Origin origin, DataDir data) {
    world.checks.noFork.isRebuilt(origin.incident());
    Epoch parent = origin.parent();
    epoch.committedBefore = Math.max(parent.committed - parent.raised, parent.committedBefore);
    epoch.required.or(parent.required);
    epoch.required.and(data.writes);
    epoch.lostWrites = parent.required.cardinality() - epoch.required.cardinality();
  }

  /** The life that this incident's rebuild began. */
  Optional<Epoch> of(String incident) {
    return rebuilt().stream().filter(epoch -> epoch.isOf(incident)).findFirst();
  }

  List<Epoch> rebuilt() {
    return epochs.stream().filter(epoch -> epoch.established && epoch.origin.isPresent()).toList();
  }

  List<Epoch> all() {
    return epochs;
  }
}
