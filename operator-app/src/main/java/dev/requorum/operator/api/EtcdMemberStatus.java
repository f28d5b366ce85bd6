package dev.requorum.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** One element of {@code status.members} of an EtcdCluster. */
public class EtcdMemberStatus implements SparseJson {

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
}
