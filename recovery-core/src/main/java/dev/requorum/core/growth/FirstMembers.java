package dev.requorum.core.growth;

import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which members a cluster runs, and what they start with, when its objects do not exist yet.
 *
 * @param former the ordinals of the volumes that a deleted cluster of the same name left
 * @param directory the data directory on those volumes; empty for their top directory
 */
public record FirstMembers(
    ClusterGoal goal, RecoveryRecord record, Set<Integer> former, Optional<String> directory) {

  public FirstMembers {
    former = Set.copyOf(former);
  }

  /**
   * Returns the ordinals to run: those of the goal, plus those of former volumes. A bootstrapped
   * cluster runs its last known members, and none if their volumes cannot be one history.
   */
  public OrdinalWindow window() {
    if (record.lastKnown().diverged()) {
      return new OrdinalWindow(0, 0);
    }
    OrdinalWindow all = new OrdinalWindow(0, goal.size());
    if (!record.lastKnown().bootstrapped()) {
      return all.including(former.stream().mapToInt(ordinal -> ordinal).toArray());
    }
    int[] lived =
        record.lastKnown().members().stream()
            .flatMapToInt(member -> goal.cluster().ordinalOf(member.name()).stream())
            .toArray();
    return record.lastKnown().members().isEmpty() ? all : new OrdinalWindow(0, 0).including(lived);
  }

  /**
   * Returns an initial cluster with all members of a new cluster. It is sealed if the cluster was
   * bootstrapped or has former volumes: a member without its volume must not start under its old
   * identity.
   */
  public InitialCluster initialCluster(OrdinalWindow window) {
    if (record.lastKnown().bootstrapped()) {
      return InitialCluster.sealed().in(recorded());
    }
    if (!former.isEmpty()) {
      return InitialCluster.sealed().in(directory);
    }
    TreeMap<String, URI> members = new TreeMap<>();
    window.ordinals().forEach(at -> members.put(goal.cluster().memberName(at), goal.peerUrl(at)));
    return new InitialCluster(InitialCluster.State.NEW, members);
  }

  /** The restored directory as soon as the survivor may have started in it. */
  private Optional<String> recorded() {
    return record
        .ongoing()
        .filter(incident -> incident.noReturnAt().isPresent())
        .flatMap(Incident::newDirectory)
        .or(() -> record.lastKnown().dataDirectory());
  }
}
