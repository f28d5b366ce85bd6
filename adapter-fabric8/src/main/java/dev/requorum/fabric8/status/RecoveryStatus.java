package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.ports.etcd.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * The whole of {@code status.recovery} of an EtcdCluster: the current or last incident's fields at
 * the top level, and what outlives incidents. A wire format and nothing else; the
 * CustomResourceDefinition's schema is generated from it.
 */
public class RecoveryStatus extends IncidentStatus {

  @JsonPropertyDescription(
      "How often a destructive rebuild was committed to, over the cluster's whole life. Never"
          + " decreases.")
  public Integer attempts;

  @JsonPropertyDescription("Earlier incidents, oldest first.")
  public List<IncidentStatus> history = new ArrayList<>();

  @JsonPropertyDescription("What was last known good: the membership that a quorum confirmed.")
  public LastKnown lastKnown;

  @JsonPropertyDescription("The last members that were replaced for their data, oldest first.")
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public List<Replacement> replacements = new ArrayList<>();

  @JsonPropertyDescription("The last comparison of the voters' hashes by the operator.")
  public HashCheck hashCheck;

  @JsonPropertyDescription(
      "The value that operator.etcd.io/recover-cluster-from had while the cluster had a quorum. It has no effect on a later loss.")
  public Integer spentChoice;

  /** A member that was replaced because its data was damaged, or differed from the majority. */
  public static class Replacement extends Member {
    @JsonPropertyDescription("The uid of the claim that held its data.")
    public String volumeUid;

    @JsonPropertyDescription("When it was given up.")
    public String at;

    @JsonPropertyDescription("Why, and which PersistentVolume is kept.")
    public String message;
  }

  /** A comparison of the voters. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class HashCheck {
    @JsonPropertyDescription("When it ended.")
    public String at;

    @JsonPropertyDescription(
        "Whether all voters could be compared. If not, the other fields are those of the comparison before.")
    public Boolean complete;

    @JsonPropertyDescription("The ids of the voters that were compared.")
    public List<String> voters = new ArrayList<>();

    @JsonPropertyDescription(
        "The ids of those whose data is not that of a majority; all if there is no majority.")
    public List<String> differing = new ArrayList<>();

    @JsonPropertyDescription(
        "How many comparisons in a row had this result; 0 if the voters were not compared since they started on former data.")
    public Integer times;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class LastKnown {

    @JsonPropertyDescription(
        "Whether the cluster once had all its members healthy. Never becomes false again.")
    public Boolean bootstrapped;

    @JsonPropertyDescription("The cluster's id, in hexadecimal as etcd writes it.")
    public String clusterId;

    @JsonPropertyDescription(
        "The data directory of all members, by its name on each one's volume. Not there while it is"
            + " the volume's own top, as it is until a restore.")
    public String directory;

    @JsonPropertyDescription(
        "True if the members were read from volumes of different moments. None of them starts before a rebuild.")
    public Boolean diverged;

    @JsonPropertyDescription("The members, sorted by id.")
    public List<KnownMember> members = new ArrayList<>();

    @JsonPropertyDescription("Former members that may still run.")
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public List<RemovedMember> removed = new ArrayList<>();

    @JsonPropertyDescription("Pods of learners that may have a ticket and have not joined.")
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public List<AdmittedPod> admitted = new ArrayList<>();

    @JsonPropertyDescription("A raft index at which these were the voters.")
    public Long raftIndex;
  }

  /** A pod of a learner that has not answered yet. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class AdmittedPod {

    @JsonPropertyDescription("The name of the pod.")
    public String name;

    @JsonPropertyDescription("The node where it was seen.")
    public String node;

    @JsonPropertyDescription(
        "The last heartbeat of that node when the pod was first missed there, or else the time of that look.")
    public String goneSince;
  }

  /** A former member whose process may not have ended. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class RemovedMember {

    @JsonPropertyDescription("The name of its pod.")
    public String name;

    @JsonPropertyDescription("The node where it last ran.")
    public String node;

    @JsonPropertyDescription("When it was removed or lost its claim.")
    public String since;
  }

  /** A member as it was last seen while the cluster had a quorum. */
  public static class KnownMember extends Member {

    @JsonPropertyDescription("Whether it is a learner, which has no vote.")
    public Boolean learner;

    @JsonPropertyDescription("The uid of the claim that held its data when it was last healthy.")
    public String volumeUid;

    @JsonPropertyDescription("The node that its pod was last on, with a quorum or without.")
    public String node;

    @JsonPropertyDescription("The newest revision it had; 0 where it was never seen.")
    public Long revision;

    @JsonPropertyDescription("When it last answered.")
    public String seenAt;

    @JsonPropertyDescription(
        "Since when no node has been able to mount its volume. Not there while one can.")
    public String strandedSince;
  }
}
