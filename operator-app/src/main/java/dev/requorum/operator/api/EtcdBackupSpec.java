package dev.requorum.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** {@code spec} of an EtcdBackup. */
@ValidationRule(
    value = "self.clusterRef == oldSelf.clusterRef",
    message = "spec.clusterRef is immutable: create another EtcdBackup")
public class EtcdBackupSpec implements SparseJson {

  @JsonPropertyDescription("The name of an EtcdCluster in the same namespace. Immutable.")
  @Required
  @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
  @Size(max = 50)
  public String clusterRef;
}
