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

/** Asks for the keys that one prefix had at an earlier moment, once. The cluster runs meanwhile. */
@Group(EtcdCluster.GROUP)
@Version("v1alpha1")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Written", jsonPath = ".status.progress.written", type = INTEGER)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = DATE)
@AdditionalPrinterColumn(name = "Message", jsonPath = ".status.message")
@ValidationRule(
    value = "has(self.spec)",
    message = "spec is required, such as {clusterRef: demo, prefix: /shop/, revision: 4711}")
public class EtcdKeyRestore extends CustomResource<EtcdKeyRestore.Spec, EtcdKeyRestore.Status>
    implements Namespaced, SparseJson, OneTimeRequest {
  private static final long serialVersionUID = 1L;

  @ValidationRule(
      value = "has(self.at) != has(self.revision)",
      message = "spec must have exactly one of at and revision")
  @ValidationRule(
      value =
          "!has(self.into) || !(self.into.startsWith(self.prefix) || self.prefix.startsWith(self.into))",
      message =
          "spec.into must not overlap spec.prefix: for /shop/, take one such as /restored/shop/")
  @ValidationRule(
      value = "self == oldSelf",
      message = "spec is immutable: create another EtcdKeyRestore")
  public static class Spec implements SparseJson {
    @JsonPropertyDescription("The name of an EtcdCluster in the same namespace.")
    @Required
    @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
    @Size(max = 50)
    public String clusterRef;

    @JsonPropertyDescription("The keys that begin with this come back, such as /shop/orders/.")
    @Required
    @Size(max = 1024)
    @ValidationRule(
        value = "self != ''",
        message =
            "spec.prefix must not be empty: name one such as /shop/. An EtcdRestore takes all keys back")
    public String prefix;

    @JsonPropertyDescription("The time whose keys come back, such as 2026-12-23T09:14:07Z.")
    @Size(max = 64)
    @ValidationRule(
        value = "self.matches('" + TimeForms.PATTERN + "')",
        message = EtcdRestore.INVALID_TIME)
    public String at;

    @JsonPropertyDescription("The revision whose keys come back.")
    @ValidationRule(value = "self >= 1", message = "spec.revision must be 1 or more, such as 4711")
    public Long revision;

    @JsonPropertyDescription(
        "Missing creates the keys that are missing. Changed also resets those with another value. Exact also deletes those that did not exist.")
    @Default("Missing")
    @Size(max = 64)
    @ValidationRule(
        value = "self in ['Missing', 'Changed', 'Exact']",
        message = "spec.mode must be Missing, Changed or Exact")
    public String mode;

    @JsonPropertyDescription(
        "The keys are written with this in the place of prefix, and mode applies to the keys there.")
    @Size(max = 1024)
    public String into;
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

    @JsonPropertyDescription("What a human approves.")
    public Plan plan;

    @JsonPropertyDescription(
        "What has become of the writes. It is there once the plan is approved.")
    public Progress progress;

    @JsonPropertyDescription("The timeline of the cluster for which the plan was approved.")
    public String timeline;

    @JsonPropertyDescription("How many pods have ended early since the last write.")
    public Integer lostPods;
  }

  public static class Plan implements SparseJson {
    @JsonPropertyDescription(
        "To approve the plan, annotate the EtcdCluster with operator.etcd.io/approve-key-restore and this value.")
    public String hash;

    @JsonPropertyDescription("The backup onto which the log is replayed.")
    public String file;

    @JsonPropertyDescription("The revision whose keys come back.")
    public Long revision;

    @JsonPropertyDescription("When the log got that revision, or when the backup was taken.")
    public String time;

    @JsonPropertyDescription("Why the data may end before spec.at.")
    public String whyNoLater;

    @JsonPropertyDescription("The id of the cluster that the keys were compared with.")
    public String clusterId;

    @JsonPropertyDescription("Its revision then. A key that changes later is not written.")
    public Long comparedAt;

    @JsonPropertyDescription("Numbers of keys.")
    public Counts keys;

    @JsonPropertyDescription("The size of the keys and values that are written.")
    public Long bytes;
  }

  public static class Counts implements SparseJson {
    @JsonPropertyDescription("Those that the prefix had.")
    public Long stored;

    @JsonPropertyDescription("Those that come back.")
    public Long create;

    @JsonPropertyDescription("Those that get their former value.")
    public Long reset;

    @JsonPropertyDescription("Those that are deleted.")
    public Long delete;

    @JsonPropertyDescription("Those that have their former value.")
    public Long same;

    @JsonPropertyDescription("Those that were written since, and that spec.mode leaves.")
    public Long kept;

    @JsonPropertyDescription("Those that had or have a lease. They are left out.")
    public Long leased;

    @JsonPropertyDescription("Those that fit into no transaction. They are left out.")
    public Long tooLarge;
  }

  public static class Progress implements SparseJson {
    @JsonPropertyDescription("How many keys were created, reset or deleted as planned.")
    public Long written;

    @JsonPropertyDescription(
        "How many were left out, because an application changed them after the plan.")
    public Long changedMeanwhile;

    @JsonPropertyDescription(
        "The revision before the first write. Restore it to undo this restore.")
    public Long revisionBefore;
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
