package dev.requorum.resources.api;

import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.DATE;
import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.INTEGER;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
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

/** Asks for a running cluster to go back to an earlier moment, once. */
@Group(EtcdCluster.GROUP)
@Version("v1alpha1")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Revision", jsonPath = ".status.data.revision", type = INTEGER)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = DATE)
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message")
@ValidationRule(
    value = "has(self.spec)",
    message = "spec is required, such as {clusterRef: demo, at: '2026-12-23T09:14:07Z'}")
public class EtcdRestore extends CustomResource<EtcdRestore.Spec, EtcdRestore.Status>
    implements Namespaced, SparseJson, OneTimeRequest {
  private static final long serialVersionUID = 1L;

  public static final String INVALID_TIME =
      "spec.at must be a time with a zone, such as 2026-12-23T09:14:07Z or 2026-12-23T10:14:07+01:00, on a day that exists"
          + TimeForms.HINT;

  @ValidationRule(
      value = "has(self.at) != has(self.revision)",
      message = "spec must have exactly one of at and revision")
  @ValidationRule(
      value = "self == oldSelf",
      message = "spec is immutable: create another EtcdRestore")
  public static class Spec implements SparseJson {
    @JsonPropertyDescription("The name of an EtcdCluster in the same namespace.")
    @Required
    @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
    @Size(max = 50)
    public String clusterRef;

    @JsonPropertyDescription(
        "A time such as 2026-12-23T09:14:07Z. All that was written later is discarded.")
    @Size(max = 64)
    @ValidationRule(value = "self.matches('" + TimeForms.PATTERN + "')", message = INVALID_TIME)
    public String at;

    @JsonPropertyDescription("The last revision that is kept.")
    @ValidationRule(value = "self >= 1", message = "spec.revision must be 1 or more, such as 4711")
    public Long revision;
  }

  public static class Status implements SparseJson {
    @JsonPropertyDescription("The generation of the manifest that the operator observed last.")
    public Long observedGeneration;

    @JsonPropertyDescription("Ready, and Stalled if it has failed.")
    public List<Condition> conditions;

    @JsonPropertyDescription(
        "Pending, Checking, AwaitingApproval, Running, Succeeded or Failed. The last two are final.")
    public String phase;

    @JsonPropertyDescription("The plan, what it waits for or does, or its result.")
    public String message;

    @JsonPropertyDescription("What the cluster goes back to.")
    public Data data;

    @JsonPropertyDescription("What a human approves. It is there until the restore begins.")
    public Plan plan;

    @JsonPropertyDescription("The id of its incident in status.recovery of the EtcdCluster.")
    public String incident;
  }

  public static class Data implements SparseJson {
    @JsonPropertyDescription("The backup onto which the log is replayed.")
    public String file;

    @JsonPropertyDescription("The last revision that is kept.")
    public Long revision;

    @JsonPropertyDescription("When the log got that revision, or when the backup was taken.")
    public String time;

    @JsonPropertyDescription("Why the data may end before spec.at.")
    public String whyNoLater;

    @JsonPropertyDescription("When a pod last fetched this data.")
    public String checkedAt;

    @JsonPropertyDescription("The uid of that pod.")
    public String checkedBy;

    @JsonPropertyDescription("Its node.")
    public String node;
  }

  public static class Plan implements SparseJson {
    @JsonPropertyDescription(
        "To approve the restore, annotate the EtcdCluster with operator.etcd.io/approve-recovery and this value.")
    public String hash;

    @JsonPropertyDescription("How many revisions were written after data.revision, so far.")
    public Long discardedRevisionsAtLeast;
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
