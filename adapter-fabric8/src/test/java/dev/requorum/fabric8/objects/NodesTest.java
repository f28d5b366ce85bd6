package dev.requorum.fabric8.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.ports.kubernetes.NodeView;
import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The views of nodes")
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
}
