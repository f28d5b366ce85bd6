package dev.requorum.fabric8.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.ports.kubernetes.NodeView;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The views of nodes")
@Tag("unit")
class NodesTest {

  @Test
  @DisplayName("are shared by all looks, so that memory does not grow with clusters times nodes")
  void shared() {
    List<NodeView> first = Nodes.views(nodes("a", "b"));

    assertThat(Nodes.views(nodes("a", "b"))).isSameAs(first);
    assertThat(Nodes.views(nodes("a", "c")).get(0)).isSameAs(first.get(0));
  }

  private static List<Node> nodes(String... names) {
    return Stream.of(names)
        .map(
            name -> Manifests.parse(Node.class, "metadata: {name: %s}, spec: {}, status: {}", name))
        .toList();
  }

  @Test
  @DisplayName("are read without images and managed fields, and with all that a look needs")
  void outline() {
    NodePage page =
        Serialization.unmarshal(
            """
            items:
              - metadata: {name: a, labels: {zone: east}, managedFields: [{manager: kubelet}]}
                status:
                  conditions: [{type: Ready, status: 'True'}]
                  images: [{names: [etcd]}]
            """,
            NodePage.class);
    Node node = page.getItems().get(0);

    assertThat(Nodes.view(node)).isEqualTo(new NodeView("a", true, false));
    assertThat(node.getMetadata().getLabels()).containsEntry("zone", "east");
    assertThat(Serialization.asJson(node)).doesNotContain("kubelet", "etcd");
  }
}
