package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import java.util.Map;

/** {@code spec.clientService} of an EtcdCluster. */
public class ClientServiceSpec implements SparseJson {

  @JsonPropertyDescription(
      "The type of the Service: ClusterIP, the default, NodePort or LoadBalancer.")
  @Pattern("^(ClusterIP|NodePort|LoadBalancer)$")
  public String type;

  @JsonPropertyDescription("More labels of the Service.")
  public Map<String, String> labels;

  @JsonPropertyDescription("Annotations of the Service.")
  public Map<String, String> annotations;
}
