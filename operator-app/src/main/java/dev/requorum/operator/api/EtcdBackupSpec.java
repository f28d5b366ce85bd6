package dev.requorum.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** {@code spec} of an EtcdBackup. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.clusterRef == oldSelf.clusterRef",
    message = "spec.clusterRef is immutable: create another EtcdBackup")
public class EtcdBackupSpec {

  @JsonPropertyDescription("The name of an EtcdCluster in the same namespace. Immutable.")
  @Required
  @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
  @Size(max = 50)
  public String clusterRef;
}
