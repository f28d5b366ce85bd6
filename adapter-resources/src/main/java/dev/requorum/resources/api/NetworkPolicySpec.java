package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;

/** {@code spec.networkPolicy} of an EtcdCluster. */
public class NetworkPolicySpec implements SparseJson {

  /** Follows the name of the field in an error. */
  public static final String SOURCES =
      " must have either selectors or an ipBlock in each entry, such as [{podSelector: {matchLabels: {app: shop}}}]";

  private static final String EACH_SELECTS =
      ValidationRules.UNCHANGED
          + "self.all(one, has(one.ipBlock) != (has(one.podSelector) || has(one.namespaceSelector)))";

  @JsonPropertyDescription(
      "Who may connect to port 2379, as in the field from of a NetworkPolicy. The operator and the pods that back up or restore this cluster always may.")
  @Size(max = 64)
  @ValidationRule(
      value = EACH_SELECTS,
      optionalOldSelf = true,
      message = "spec.networkPolicy.clients" + SOURCES)
  public List<NetworkPolicyPeer> clients;

  @JsonPropertyDescription(
      "Who may read metrics at port 2381. Without spec.tls, members serve them only at port 2379, so add Prometheus to clients instead.")
  @Size(max = 64)
  @ValidationRule(
      value = EACH_SELECTS,
      optionalOldSelf = true,
      message = "spec.networkPolicy.metrics" + SOURCES)
  public List<NetworkPolicyPeer> metrics;
}
