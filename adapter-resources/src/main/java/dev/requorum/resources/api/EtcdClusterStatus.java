package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.status.BackupStatus;
import dev.requorum.fabric8.status.RecoveryStatus;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;

/**
 * {@code status} of an EtcdCluster. {@code recovery} belongs to the recovery engine; everything
 * else to the reconciler.
 */
public class EtcdClusterStatus implements SparseJson {

  @JsonPropertyDescription("The generation of the manifest that the operator observed last.")
  public Long observedGeneration;

  @JsonPropertyDescription("The number of pods that the StatefulSet runs.")
  @StatusReplicas
  public Integer currentReplicas;

  @JsonPropertyDescription("The number of ready pods.")
  public Integer readyReplicas;

  @JsonPropertyDescription("The number of members that etcd lists, learners included.")
  public Integer memberCount;

  @JsonPropertyDescription("The oldest version of etcd that a member runs.")
  public String currentVersion;

  @JsonPropertyDescription("The member id of the leader, in hexadecimal.")
  public String leaderID;

  @JsonPropertyDescription("The address for clients in this Kubernetes cluster.")
  public String clientURL;

  @JsonPropertyDescription("The members.")
  public List<EtcdMemberStatus> members;

  @JsonPropertyDescription(
      "Ready, Available, Progressing, Degraded, Recovering, RecoveryBlocked, DataLossPossible.")
  public List<Condition> conditions;

  @JsonPropertyDescription("The backups.")
  public BackupStatus backup;

  @JsonPropertyDescription("The recovery from a lost quorum.")
  public RecoveryStatus recovery;

  @JsonPropertyDescription("What kubectl requorum explain prints.")
  public ExplanationStatus explanation;

  public static class ExplanationStatus implements SparseJson {

    @JsonPropertyDescription(
        "What is going on, what to do, and what was lost. For people, not for programs.")
    public String text;

    @JsonPropertyDescription(
        "The state of the recovery and the conditions that the text was written for. If they have changed since, the text is outdated.")
    public String basis;
  }

  public static class EtcdMemberStatus implements SparseJson {

    @JsonPropertyDescription("The name of the member and of its pod.")
    public String name;

    @JsonPropertyDescription("The member id, in hexadecimal.")
    @Required
    public String id;

    @JsonPropertyDescription("The version of etcd that the member runs.")
    public String version;

    @JsonPropertyDescription("Whether the member answers and reports no error.")
    @Required
    public Boolean isHealthy;

    @JsonPropertyDescription("Whether the member is a learner, which has no vote.")
    public Boolean isLearner;

    @JsonPropertyDescription("Whether the member is the leader.")
    public Boolean isLeader;

    @JsonPropertyDescription("What is known of its disk, while the member does not answer.")
    public String disk;
  }

  @JsonPropertyDescription(
      "The last rotation of the secrets. Condition SecretsRotated explains it.")
  public RotationStatus rotation;

  @JsonPropertyDescription("The move of spec.bootstrap.join, from its approval on.")
  public MoveStatus move;
}
