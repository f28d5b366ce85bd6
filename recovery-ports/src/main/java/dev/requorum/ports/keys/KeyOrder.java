package dev.requorum.ports.keys;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.KnownStarts;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * Orders that keys are restored. Prefixes are in hexadecimal, because Java reads only ASCII from
 * the arguments of a container.
 *
 * @param clusterUid a backup of another cluster that had its name is refused
 * @param members their client URLs by their names, the preferred one first
 * @param target the prefix under which the keys are written
 * @param approved the plan of an earlier pod, with which this one goes on
 */
public record KeyOrder(
    ClusterRef cluster,
    String clusterUid,
    Map<String, URI> members,
    String prefix,
    String target,
    KeyMode mode,
    TxnLimits limits,
    Optional<KeyPlan> approved) {

  /** The command line of the pod. */
  public record WithSource(KeyOrder keys, FetchOrder source, KnownStarts starts) {}
}
