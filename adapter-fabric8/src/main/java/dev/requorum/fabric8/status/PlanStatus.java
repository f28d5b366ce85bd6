package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.ArrayList;
import java.util.List;

/** The plan of a recovery: a wire format, as {@link IncidentStatus} is. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public class PlanStatus {

  @JsonPropertyDescription(
      "Names this plan and the evidence it rests upon. In mode Approve, annotate the EtcdCluster with"
          + " operator.etcd.io/approve-recovery and this value to have it carried out.")
  public String hash;

  @JsonPropertyDescription("How the cluster is rebuilt: Restore or ForceNewCluster.")
  public String strategy;

  @JsonPropertyDescription("Why it is another strategy than the one asked for.")
  public String why;

  @JsonPropertyDescription("The voter that the cluster is rebuilt from, as it stood when chosen.")
  public IncidentStatus.Survivor survivor;

  @JsonPropertyDescription("By how much a restore raises the revision.")
  public Long revisionBump;

  @JsonPropertyDescription(
      "How many bytes the survivor's database has, by its own account; a restore takes as many again,"
          + " and more for a write-ahead log.")
  public Long databaseBytes;

  @JsonPropertyDescription(
      "The backup that the cluster is rebuilt from, since no member has its data, or as an EtcdRestore asks.")
  public BackupSource backup;

  @JsonPropertyDescription(
      "Members that were seen at a later revision than the survivor has, and were waited for in"
          + " vain.")
  public List<PassedOver> passedOver = new ArrayList<>();

  @JsonPropertyDescription("Whether the survivor's log has entries that its database lacks.")
  public Boolean drains;

  @JsonPropertyDescription("Whether the disks show that the survivor has every acknowledged write.")
  public Boolean complete;

  @JsonPropertyDescription(
      "The uids of the voters' claims whose database was found damaged or missing.")
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public List<String> unusableVolumes = new ArrayList<>();

  @JsonPropertyDescription("PersistentVolumes that may have later writes than the backup.")
  public List<String> doubtfulVolumes;

  @JsonPropertyDescription(
      "The EtcdRestore for which the cluster goes back to the backup's revision.")
  public Request request;

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class BackupSource {

    @JsonPropertyDescription("Where it is in the bucket.")
    public String name;

    @JsonPropertyDescription("Everything that was written before is in it.")
    public String takenAt;

    @JsonPropertyDescription("The last revision in it.")
    public Long revision;
  }

  /** An EtcdRestore. */
  public static class Request {
    @JsonPropertyDescription("Its name.")
    public String name;

    @JsonPropertyDescription("Its uid.")
    public String id;
  }

  /** A member with later data than the survivor's. */
  public static class PassedOver extends IncidentStatus.Member {

    @JsonPropertyDescription("The uid of the claim with its data.")
    public String volumeUid;

    @JsonPropertyDescription("The newest revision it was seen at.")
    public Long revision;
  }
}
