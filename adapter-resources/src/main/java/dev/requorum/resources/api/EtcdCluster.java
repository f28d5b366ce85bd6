package dev.requorum.resources.api;

import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.DATE;
import static io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type.INTEGER;

import dev.requorum.core.access.SecretRotation;
import dev.requorum.fabric8.status.BackupStatusMapper;
import dev.requorum.fabric8.status.LogStatus;
import dev.requorum.fabric8.status.RecoveryStatusMapper;
import dev.requorum.fabric8.status.UnreadableStatusException;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.record.RecoveryRecord;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;

/** An etcd cluster. Manifests written for etcd-operator apply unchanged. */
@Group(EtcdCluster.GROUP)
@Version("v1alpha1")
@AdditionalPrinterColumn(name = "Size", jsonPath = ".spec.size", type = INTEGER)
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.readyReplicas", type = INTEGER)
@AdditionalPrinterColumn(
    name = "Available",
    jsonPath = ".status.conditions[?(@.type==\"Available\")].status")
@AdditionalPrinterColumn(
    name = "Status",
    jsonPath = ".status.conditions[?(@.type==\"Progressing\")].reason")
@AdditionalPrinterColumn(name = "Version", jsonPath = ".status.currentVersion")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = DATE)
@ValidationRule(
    value =
        "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && size(self.metadata.name) <="
            + " 50",
    message =
        "metadata.name must start with a letter, hold only lower-case letters, digits and dashes,"
            + " and have at most 50 characters: a Service and pods are named after it")
@ValidationRule(
    value = "has(self.spec)",
    message = "spec is required: give at least spec.size and spec.version")
public class EtcdCluster extends CustomResource<EtcdClusterSpec, EtcdClusterStatus>
    implements Namespaced, SparseJson {

  private static final long serialVersionUID = 1L;

  public static final String GROUP = "operator.etcd.io";

  /**
   * The annotation by which a human acknowledges a data loss. Its value is the id of the incident.
   */
  public static final String ACKNOWLEDGE_DATA_LOSS = ClusterGoal.ACKNOWLEDGED_BY;

  /** The annotation by which a human replaces the CA. Its value is a time: older CAs go. */
  public static final String ROTATE_CA = "operator.etcd.io/rotate-ca";

  /** The annotation by which a human replaces all secrets. Its value is the time of the request. */
  public static final String ROTATE_SECRETS = "operator.etcd.io/rotate-secrets";

  /** The annotation by which a human approves a recovery. Its value is the hash of the plan. */
  public static final String APPROVE_RECOVERY = RecoveryWish.APPROVED_BY;

  /** The annotation that has the effect of {@code spec.paused}, if its value is {@code true}. */
  public static final String PAUSED = "operator.etcd.io/paused";

  /** The status of a new resource. Helm and Flux would take one without a status for ready. */
  static final String UNOBSERVED = "{\"observedGeneration\": 0}";

  @Override
  @Default(UNOBSERVED)
  public EtcdClusterStatus getStatus() {
    return super.getStatus();
  }

  public String namespace() {
    return getMetadata().getNamespace();
  }

  public String name() {
    return getMetadata().getName();
  }

  public String uid() {
    return getMetadata().getUid();
  }

  public ClusterRef ref() {
    return new ClusterRef(namespace(), name());
  }

  /** The value of an annotation without spaces around it; empty if it is blank. */
  public Optional<String> annotation(String key) {
    return Optional.ofNullable(getMetadata().getAnnotations())
        .map(annotations -> annotations.get(key))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  public Optional<Condition> condition(String type) {
    return status == null || status.conditions == null
        ? Optional.empty()
        : status.conditions.stream().filter(one -> type.equals(one.getType())).findFirst();
  }

  /** The record in the status; an empty one if it cannot be read, so never act on it. */
  public RecoveryRecord recordOrEmpty() {
    try {
      return RecoveryStatusMapper.toRecord(Optional.ofNullable(status).map(all -> all.recovery));
    } catch (UnreadableStatusException e) {
      return RecoveryRecord.empty();
    }
  }

  /** Whether the manifest or its annotation asks that the cluster is left alone. */
  public boolean paused() {
    return Boolean.parseBoolean(annotation(PAUSED).orElse(""))
        || (spec != null && Boolean.TRUE.equals(spec.paused));
  }

  /** What {@code status.backup} remembers. */
  public BackupRecord backupRecord() {
    return BackupStatusMapper.toRecord(getStatus() == null ? null : getStatus().backup);
  }

  /** Whether the manifest has {@code spec.auth}, even if that turns authentication off. */
  public boolean hasAuth() {
    return getSpec() != null && getSpec().auth != null;
  }

  /** What {@code status.backup.log} remembers. */
  public Optional<LogRecord> logRecord() {
    return Optional.ofNullable(getStatus())
        .map(status -> status.backup)
        .map(backup -> backup.log)
        .map(LogStatus::toRecord);
  }

  /** The last rotation of its secrets; empty if none has begun. */
  public Optional<SecretRotation> rotation() {
    return Optional.ofNullable(getStatus())
        .map(status -> status.rotation)
        .flatMap(RotationStatus::read);
  }

  public Optional<BootstrapSpec.Join> join() {
    return Optional.ofNullable(getSpec()).map(given -> given.bootstrap).map(first -> first.join);
  }

  /** What {@code status.move} remembers. Throws a {@code PortFailure} if that cannot be read. */
  public Optional<MoveRecord> move() {
    return Optional.ofNullable(getStatus()).map(status -> status.move).map(MoveStatus::read);
  }

  /** Whether a move was approved, and has not ended. */
  public boolean moving() {
    return move().filter(move -> move.phase() == MoveRecord.Phase.MOVING).isPresent();
  }
}
