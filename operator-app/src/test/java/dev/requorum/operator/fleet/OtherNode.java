package dev.requorum.operator.fleet;

import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.List;

/** A node without members. It has 15 KB, as in a cloud, most of it for the images that it lists. */
final class OtherNode {

  private static final String AT = "2026-01-31T12:00:00Z";

  private OtherNode() {}

  static Node of(int number) {
    var node = new NodeBuilder().withNewMetadata().withName("other-node-" + number);
    for (int i = 0; i < 20; i++) {
      node.addToLabels("node.example.com/instance-property-" + i, "value-" + i);
    }
    var status = node.endMetadata().withNewStatus();
    for (String type : List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready")) {
      String truth = type.equals("Ready") ? "True" : "False";
      status.addToConditions(
          new NodeCondition(AT, AT, "kubelet has no " + type, "KubeletSaysSo", truth, type));
    }
    for (int i = 0; i < 50; i++) {
      String name = "registry.example.com/platform/team-%02d/some-service".formatted(i);
      var names = List.of(name + "@sha256:" + "0123456789abcdef".repeat(4), name + ":v1.20." + i);
      status.addToImages(new ContainerImage(names, 1L << 27));
    }
    return status.endStatus().build();
  }
}
