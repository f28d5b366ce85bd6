package dev.requorum.resources.api;

import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.Set;

/** A resource that asks for something to be done once with a cluster. */
// Jackson would take the deserializer of HasMetadata, which knows only registered kinds.
@JsonDeserialize(using = JsonDeserializer.None.class)
public interface OneTimeRequest extends HasMetadata {
  /** The final phases. */
  String SUCCEEDED = "Succeeded";

  String FAILED = "Failed";

  /** The name of the EtcdCluster, in the same namespace. */
  String clusterName();

  /** Empty until an operator has seen it. */
  Optional<String> phase();

  default boolean hasResult() {
    return phase().filter(Set.of(SUCCEEDED, FAILED)::contains).isPresent();
  }
}
