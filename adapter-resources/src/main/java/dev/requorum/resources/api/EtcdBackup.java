package dev.requorum.resources.api;

import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.DATE;
import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.INTEGER;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.status.BackupStatus;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Optional;

/** Asks for one backup of a cluster, beside those that are made on schedule. */
@Group(EtcdCluster.GROUP)
@Version("v1alpha1")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Taken", jsonPath = ".status.stored.takenAt")
@AdditionalPrinterColumn(name = "Revision", jsonPath = ".status.stored.revision", type = INTEGER)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = DATE)
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message")
@AdditionalPrinterColumn(name = "Etcd", jsonPath = ".status.stored.etcdVersion", priority = 1)
@AdditionalPrinterColumn(
    name = "Bytes",
    jsonPath = ".status.stored.bytes",
    type = INTEGER,
    priority = 1)
@AdditionalPrinterColumn(name = "File", jsonPath = ".status.stored.file", priority = 1)
@ValidationRule(value = "has(self.spec)", message = "spec is required, such as {clusterRef: demo}")
public class EtcdBackup extends CustomResource<EtcdBackup.Spec, EtcdBackup.Status>
    implements Namespaced, SparseJson, OneTimeRequest {

  private static final long serialVersionUID = 1L;

  @ValidationRule(
      value = "self.clusterRef == oldSelf.clusterRef",
      message = "spec.clusterRef is immutable: create another EtcdBackup")
  public static class Spec implements SparseJson {

    @JsonPropertyDescription("The name of an EtcdCluster in the same namespace. Immutable.")
    @Required
    @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
    @Size(max = 50)
    public String clusterRef;
  }

  public static class Status implements SparseJson {

    /** The {@link #phase} while its pod exists. */
    public static final String RUNNING = "Running";

    @JsonPropertyDescription("The generation of the manifest that the operator observed last.")
    public Long observedGeneration;

    @JsonPropertyDescription("Ready, and Stalled if it has failed.")
    public List<Condition> conditions;

    @JsonPropertyDescription("Pending, Running, Succeeded or Failed. The last two are final.")
    public String phase;

    @JsonPropertyDescription("What it waits for or does, what was stored, or why it failed.")
    public String message;

    @JsonPropertyDescription("The backup.")
    public BackupStatus.Stored stored;
  }

  @Override
  @Default(EtcdCluster.UNOBSERVED)
  public Status getStatus() {
    return super.getStatus();
  }

  @Override
  public String clusterName() {
    return getSpec().clusterRef;
  }

  @Override
  public Optional<String> phase() {
    return Optional.ofNullable(getStatus()).map(status -> status.phase);
  }
}
