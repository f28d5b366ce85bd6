package dev.requorum.core.internal.move;

import dev.requorum.core.move.MoveGoal;
import dev.requorum.ports.ClusterRef;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands that a human types in a move. */
final class Commands {
  private Commands() {}

  static String approve(ClusterRef cluster, String hash) {
    return "kubectl -n %s annotate etcdcluster %s %s=%s --overwrite"
        .formatted(cluster.namespace(), cluster.name(), MoveGoal.APPROVED_BY, hash);
  }

  static String pause(ClusterRef cluster) {
    return "kubectl -n %s annotate etcdcluster %s operator.etcd.io/paused=true --overwrite"
        .formatted(cluster.namespace(), cluster.name());
  }

  static String scale(ClusterRef set, int replicas) {
    return "kubectl -n %s scale statefulset %s --replicas=%d"
        .formatted(set.namespace(), set.name(), replicas);
  }

  static String retainClaims(ClusterRef set) {
    return "kubectl -n %s patch statefulset %s -p '{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Retain\"}}}'"
        .formatted(set.namespace(), set.name());
  }

  static String select(String namespace, String service, Map<String, String> selector) {
    return "kubectl -n %s set selector service %s %s"
        .formatted(
            namespace,
            service,
            new TreeMap<>(selector)
                .entrySet().stream()
                    .map(label -> label.getKey() + "=" + label.getValue())
                    .collect(Collectors.joining(",")));
  }

  static List<String> addRoot(String user) {
    return List.of(
        "etcdctl user add %s --no-password".formatted(user),
        "etcdctl user grant-role %s root".formatted(user));
  }
}
