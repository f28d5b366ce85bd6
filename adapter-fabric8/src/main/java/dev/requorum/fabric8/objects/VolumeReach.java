package dev.requorum.fabric8.objects;

import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether a node can mount a PersistentVolume, by {@code spec.nodeAffinity.required}.
 *
 * <p>A volume that no node can mount is only gone if its affinity names nodes, and none of them
 * exists. Any other topology, such as a zone, may get another node that mounts it.
 */
public final class VolumeReach {

  private static final String HOSTNAME = "kubernetes.io/hostname";
  private static final String NAME = "metadata.name";

  private VolumeReach() {}

  /**
   * @param volume empty where it was deleted
   * @param nodes all that exist
   * @throws PortFailure where its node affinity cannot be understood
   */
  static Reach of(Optional<PersistentVolume> volume, List<Node> nodes) {
    List<NodeSelectorTerm> terms = volume.map(VolumeReach::terms).orElseGet(List::of);
    boolean tiedToNone =
        !terms.isEmpty() && terms.stream().allMatch(term -> isTiedToNone(term, nodes));
    if (volume.isEmpty() || tiedToNone) {
      return Reach.GONE;
    }
    if (nodes.stream().filter(Nodes::takesPods).anyMatch(node -> admits(terms, node))) {
      return Reach.MOUNTABLE;
    }
    return nodes.stream().filter(Nodes::isInService).anyMatch(node -> admits(terms, node))
        ? Reach.CORDONED
        : Reach.NO_NODE;
  }

  /** The nodes that take new pods and can mount all of these volumes. */
  public static List<Node> whereMountable(List<PersistentVolume> volumes, List<Node> nodes) {
    return nodes.stream()
        .filter(Nodes::takesPods)
        .filter(node -> volumes.stream().allMatch(volume -> admits(terms(volume), node)))
        .toList();
  }

  /** Whether the term names nodes, and none of them exists. */
  private static boolean isTiedToNone(NodeSelectorTerm term, List<Node> nodes) {
    return Stream.concat(
            term.getMatchExpressions().stream().filter(one -> HOSTNAME.equals(one.getKey())),
            term.getMatchFields().stream().filter(one -> NAME.equals(one.getKey())))
        .filter(one -> "In".equals(one.getOperator()))
        .anyMatch(one -> nodes.stream().noneMatch(node -> isNamed(node, one.getValues())));
  }

  /** A node's host name may differ from its name. Either of them shows that it exists. */
  private static boolean isNamed(Node node, List<String> names) {
    return names.contains(node.getMetadata().getName())
        || names.contains(node.getMetadata().getLabels().getOrDefault(HOSTNAME, ""));
  }

  /** The node that says that a CSI volume is attached to it; empty for any other volume. */
  public static Optional<String> attachedTo(PersistentVolume volume, List<Node> nodes) {
    return Optional.ofNullable(volume.getSpec().getCsi())
        .map(csi -> "kubernetes.io/csi/%s^%s".formatted(csi.getDriver(), csi.getVolumeHandle()))
        .flatMap(name -> nodes.stream().filter(node -> has(node, name)).findFirst())
        .map(node -> node.getMetadata().getName());
  }

  private static boolean has(Node node, String volume) {
    return node.getStatus() != null
        && node.getStatus().getVolumesAttached().stream()
            .anyMatch(attached -> volume.equals(attached.getName()));
  }

  /** None where any node can mount it. */
  private static List<NodeSelectorTerm> terms(PersistentVolume volume) {
    var affinity = volume.getSpec().getNodeAffinity();
    boolean anywhere = affinity == null || affinity.getRequired() == null;
    return anywhere ? List.of() : affinity.getRequired().getNodeSelectorTerms();
  }

  private static boolean admits(List<NodeSelectorTerm> terms, Node node) {
    return terms.isEmpty() || terms.stream().anyMatch(term -> holds(term, node));
  }

  /** A term without expressions holds for no node. */
  private static boolean holds(NodeSelectorTerm term, Node node) {
    Map<String, String> labels = node.getMetadata().getLabels();
    Map<String, String> fields = Map.of(NAME, node.getMetadata().getName());
    return !(term.getMatchExpressions().isEmpty() && term.getMatchFields().isEmpty())
        && term.getMatchExpressions().stream().allMatch(one -> holds(one, labels))
        && term.getMatchFields().stream().allMatch(one -> holds(one, fields));
  }

  private static boolean holds(NodeSelectorRequirement one, Map<String, String> values) {
    String value = values.get(one.getKey());
    return switch (one.getOperator()) {
      case "In" -> value != null && one.getValues().contains(value);
      case "NotIn" -> value == null || !one.getValues().contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      case "Gt" -> value != null && isLess(one.getValues().get(0), value);
      case "Lt" -> value != null && isLess(value, one.getValues().get(0));
      default ->
          throw new PortFailure(
              "understand a PersistentVolume's node affinity",
              "the operator %s is not known".formatted(one.getOperator()));
    };
  }

  private static boolean isLess(String left, String right) {
    try {
      return Long.parseLong(left) < Long.parseLong(right);
    } catch (NumberFormatException noNumber) {
      return false;
    }
  }
}
