package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** {@code status.backup} of an EtcdCluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public class BackupStatus {

  @JsonPropertyDescription("The newest backup.")
  public Stored latest;

  @JsonPropertyDescription("The two backups before it, the newer one first.")
  public List<Stored> earlier;

  @JsonPropertyDescription("When the next one is made.")
  public String nextAt;

  @JsonPropertyDescription("How many tries failed since the newest backup.")
  public Integer failures;

  @JsonPropertyDescription("Why the last try failed, or old backups could not be deleted.")
  public String failure;

  @JsonPropertyDescription("The uid of the last pod whose result is in this status.")
  public String pod;

  @JsonPropertyDescription("How far the next backup is, once its pod is ten seconds old.")
  public String progress;

  @JsonPropertyDescription("The continuous log.")
  public LogStatus log;

  /** A backup that was restored once. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class Stored {

    @JsonPropertyDescription("Where it is in the bucket.")
    public String file;

    // Without a schema: stricter rules of a later release must not refuse what was stored.
    @JsonPropertyDescription("spec.backup.destination as it was when the backup was made.")
    public JsonNode destination;

    @JsonPropertyDescription("Everything that was written before is in it.")
    public String takenAt;

    @JsonPropertyDescription("The last revision in it.")
    public Long revision;

    @JsonPropertyDescription("The version of etcd that restored it.")
    public String etcdVersion;

    @JsonPropertyDescription("The size of the file in bytes.")
    public Long bytes;

    @JsonPropertyDescription("The size of the snapshot in bytes, once it is unpacked.")
    public Long databaseBytes;

    @JsonPropertyDescription("Why no majority of the voters confirmed its data. Absent if one did.")
    public String notCompared;

    @JsonPropertyDescription(
        "True if it was not compared and hashes differed. A rebuild from it needs an approval.")
    public Boolean mayBeWrong;

    @JsonPropertyDescription("The voters whose data differed from that of the majority.")
    public List<String> corruptMembers;

    @JsonPropertyDescription(
        "The Secret that had its key when it was made. Absent if it is not encrypted.")
    public String keySecret;

    @JsonPropertyDescription("The directory of the log that can continue it.")
    public String timeline;

    @JsonPropertyDescription("What it found when it replayed the log onto a former backup.")
    public LogProofStatus logProof;
  }
}
