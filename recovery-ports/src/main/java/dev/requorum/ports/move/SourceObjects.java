package dev.requorum.ports.move;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads what Kubernetes has of the source. It changes nothing, and what fails is unknown. */
public interface SourceObjects {
  /** What the StatefulSet or its owner does that matters in a move. */
  enum Trait {
    /** Helm has installed it. */
    HELM,
    /** Its pods run Bitnami's scripts. */
    BITNAMI,
    /** Its pods have a preStop hook. */
    STOP_HOOK,
    /** A pod that starts, and finds too few others, restores a snapshot. */
    DISASTER_RECOVERY,
    /** Scaling it down deletes claims. */
    DELETES_CLAIMS,
    /** It belongs to an EtcdCluster. */
    ETCD_CLUSTER,
    /** That EtcdCluster is not paused. */
    OPERATED
  }

  /**
   * The StatefulSet of the old members.
   *
   * @param pods the names of its pods that exist
   * @param services the Services that lead clients to these pods, and would lead them to members of
   *     the same namespace if only their selector changed
   */
  record OldSet(
      ClusterRef ref,
      OrdinalWindow window,
      Set<String> pods,
      Set<Trait> traits,
      Set<String> services) {
    public OldSet {
      pods = Set.copyOf(pods);
      traits = Set.copyOf(traits);
      services = Set.copyOf(services);
    }
  }

  /** A known empty if there is no such StatefulSet, or the operator has no right to read it. */
  Fact<Optional<OldSet>> statefulSet(ClusterRef ref);

  /** The selectors of all Services in a namespace, by their names. */
  Fact<Map<String, Map<String, String>>> selectors(String namespace);
}
