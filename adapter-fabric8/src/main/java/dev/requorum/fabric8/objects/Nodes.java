package dev.requorum.fabric8.objects;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.requorum.ports.kubernetes.NodeView;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;

/** Describes nodes in the terms of the ports. */
public final class Nodes {

  private static final Interner<NodeView> VIEWS = Interners.newWeakInterner();
  private static final Interner<List<NodeView>> LISTS = Interners.newWeakInterner();

  private Nodes() {}

  /**
   * Equal views are one object, because an operator keeps the last look at each of its clusters,
   * with all nodes.
   */
  public static List<NodeView> views(List<Node> nodes) {
    return LISTS.intern(List.copyOf(nodes.stream().map(Nodes::view).map(VIEWS::intern).toList()));
  }

  static NodeView view(Node node) {
    boolean reporting =
        node.getStatus() != null
            && node.getStatus().getConditions().stream()
                .filter(condition -> "Ready".equals(condition.getType()))
                .anyMatch(condition -> !"Unknown".equals(condition.getStatus()));
    return new NodeView(node.getMetadata().getName(), reporting, !reporting && isTainted(node));
  }

  static boolean isInService(Node node) {
    return !view(node).outOfService();
  }

  public static boolean takesPods(Node node) {
    return !isTainted(node)
        && (node.getSpec() == null || !Boolean.TRUE.equals(node.getSpec().getUnschedulable()));
  }

  /** Returns the pod's node; empty if it has none, or that was deleted. */
  public static Optional<Node> of(Pod pod, List<Node> nodes) {
    String name = pod.getSpec().getNodeName();
    return nodes.stream().filter(node -> node.getMetadata().getName().equals(name)).findAny();
  }

  /** See {@link dev.requorum.ports.kubernetes.WorkloadView#isOrphaned}. */
  public static boolean isOrphaned(Pod pod, List<Node> nodes) {
    return pod.getSpec().getNodeName() != null
        && of(pod, nodes).filter(Nodes::isInService).isEmpty();
  }

  private static boolean isTainted(Node node) {
    return node.getSpec() != null
        && node.getSpec().getTaints().stream()
            .anyMatch(taint -> "node.kubernetes.io/out-of-service".equals(taint.getKey()));
  }
}
