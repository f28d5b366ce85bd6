package dev.requorum.fabric8.objects;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.DefaultKubernetesResourceList;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;

/**
 * A page of nodes without their images and managed fields. These are most of a node, and several
 * looks hold all nodes at a time.
 */
final class NodePage extends DefaultKubernetesResourceList<Node> {
  private static final long serialVersionUID = 1L;

  @Override
  @JsonDeserialize(contentAs = Outline.class)
  public void setItems(List<Node> items) {
    super.setItems(items);
  }

  private static final class Outline extends Node {
    private static final long serialVersionUID = 1L;

    @Override
    @JsonIgnoreProperties("managedFields")
    public void setMetadata(ObjectMeta metadata) {
      super.setMetadata(metadata);
    }

    @Override
    @JsonIgnoreProperties("images")
    public void setStatus(NodeStatus status) {
      super.setStatus(status);
    }
  }
}
