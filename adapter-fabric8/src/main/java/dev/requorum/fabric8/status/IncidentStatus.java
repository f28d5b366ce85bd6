package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.ArrayList;
import java.util.List;

/**
 * One incident as it is written in {@code status.recovery}: a wire format and nothing else. Times
 * are RFC 3339 in UTC, ids are etcd's hexadecimal. A field that is null is not written. {@link
 * RecoveryStatusMapper} gives it meaning.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public class IncidentStatus {

  @JsonPropertyDescription(
      "Names the incident in annotations and Events; made of the time of detection.")
  public String id;

  @JsonPropertyDescription(
      "Where the recovery stands: Detecting, Rebuilding, ScalingOut or Completed.")
  public String phase;

  @JsonPropertyDescription(
      "Where a rebuild stands: Fence, Stop, Restore, Adopt, Verify, and by ForceNewCluster Disarm and"
          + " VerifyAgain; or Abandon, where the survivor is abandoned. Only in phase Rebuilding.")
  public String step;

  @JsonPropertyDescription("When the current phase or step was entered.")
  public String stepSince;

  @JsonPropertyDescription("Why the phase is what it is, or what it waits for, in one word.")
  public String reason;

  @JsonPropertyDescription("The reason in a sentence.")
  public String message;

  @JsonPropertyDescription("When the loss was first seen.")
  public String detectedAt;

  @JsonPropertyDescription("When the rebuild was committed to.")
  public String startedAt;

  @JsonPropertyDescription("When all voters were back.")
  public String completedAt;

  @JsonPropertyDescription("When a human acknowledged the data loss.")
  public String acknowledgedAt;

  @JsonPropertyDescription("What speaks for the loss so far.")
  public Evidence evidence;

  @JsonPropertyDescription(
      "The point of no return: when the survivor was first about to be started in its new directory."
          + " From then on no other survivor is chosen.")
  public String noReturnAt;

  @JsonPropertyDescription(
      "When the survivor was abandoned, before the point of no return. The message says why.")
  public String abandonedAt;

  @JsonPropertyDescription(
      "What was kept and what may be lost. Captured once; never overwritten within the incident.")
  public DataLossStatus dataLoss;

  @JsonPropertyDescription(
      "What is going to be done, once nothing stands in the way; from the commit on, what was"
          + " decided upon.")
  public PlanStatus plan;

  @JsonPropertyDescription("The new directory that is made of the survivor's data, as it stands.")
  public Restore restore;

  @JsonPropertyDescription("The backups that were found damaged or missing, the newest first.")
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public List<UnusableBackup> unusableBackups = new ArrayList<>();

  @JsonPropertyDescription(
      "The same as plan.survivor, once a rebuild has begun. For older releases.")
  public Survivor survivor;

  @JsonPropertyDescription("The same as noReturnAt. For older releases.")
  public String armedAt;

  @JsonPropertyDescription(
      "The copy of the survivor's database that an older release made before it changed the"
          + " original.")
  public PreservedCopy preservedCopy;

  /** The making of the survivor's new directory. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class Restore {

    @JsonPropertyDescription("The number of the try, the first being 1.")
    public Integer number;

    @JsonPropertyDescription("The directory on the survivor's volume that this try makes.")
    public String directory;

    @JsonPropertyDescription("How many bytes the volume had then, where that was known.")
    public Long capacity;

    @JsonPropertyDescription(
        "Whether the directory must not be used, since its pod failed or the survivor ran since.")
    public Boolean unusable;

    @JsonPropertyDescription(
        "Which of the backup and its copy was damaged or missing when it was last tried.")
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public List<String> unusableFiles = new ArrayList<>();

    @JsonPropertyDescription("Whether this try keeps the entries that only the survivor's log has.")
    public Boolean drains;

    @JsonPropertyDescription("Why such entries are not kept.")
    public String whyNotDrained;

    @JsonPropertyDescription(
        "What the directory is certain to have. AllOfItsDisk: everything that the survivor's disk held. AllAcknowledged: every acknowledged write.")
    public String kept;

    @JsonPropertyDescription(
        "How many leases were revoked before the survivor served, because writes may be lost.")
    public Integer endedSessions;

    @JsonPropertyDescription(
        "How far the continuous log was replayed onto the backup or the survivor's data.")
    public Replayed replayed;

    @JsonPropertyDescription("The continuous log from which the survivor's data can be topped up.")
    public TopUp topUp;

    @JsonPropertyDescription(
        "The first try whose pod or claim was gone before its directory could be used.")
    public Integer unseenTry;

    @JsonPropertyDescription("The highest revision at which a try ended, if the plan has less.")
    public Long furthestRevision;

    @JsonPropertyDescription(
        "The uid and generation of the StatefulSet when this try was ordered or taken up again.")
    public String statefulSet;

    @JsonPropertyDescription("When the rebuild began. For older releases.")
    public String since;
  }

  /** The result of replaying a log. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class Replayed {
    @JsonPropertyDescription("The last revision.")
    public Long revision;

    @JsonPropertyDescription("When the log got it. Absent if the log added nothing.")
    public String receivedAt;

    @JsonPropertyDescription("Why later revisions could not be replayed.")
    public String stoppedBy;

    @JsonPropertyDescription(
        "From this revision on, the log replaced entries of the survivor that were never committed.")
    public Long replacedFrom;
  }

  /** The continuous log of the survivor's timeline. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class TopUp {
    @JsonPropertyDescription("The directory of the log.")
    public String timeline;

    @JsonPropertyDescription("The log was proven to have this revision. It may have later ones.")
    public Long storedRevision;

    @JsonPropertyDescription("Why the survivor gets nothing from the log.")
    public String whyNot;
  }

  /** A backup that could not be restored. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class UnusableBackup {

    @JsonPropertyDescription("Which backup it is.")
    public PlanStatus.BackupSource backup;

    @JsonPropertyDescription("What the restore said of it.")
    public String why;
  }

  /** Where the survivor's database was copied to. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class PreservedCopy {

    @JsonPropertyDescription("Where it is.")
    public String location;

    @JsonPropertyDescription("Its size in bytes.")
    public Long bytes;

    @JsonPropertyDescription("The SHA-256 of the whole file, in hexadecimal.")
    public String sha256;

    @JsonPropertyDescription("When it was made.")
    public String madeAt;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class Evidence {

    @JsonPropertyDescription(
        "For how long the loss was observed without interruption: an ISO 8601 duration such as"
            + " PT59.5S.")
    public String observedLost;

    @JsonPropertyDescription("When the loss was last seen.")
    public String lastLook;

    @JsonPropertyDescription("The highest committed raft index of any voter during this loss.")
    public Long raftIndex;

    @JsonPropertyDescription("The voters that did not answer at the last look.")
    public List<MissingVoter> missing = new ArrayList<>();

    @JsonPropertyDescription("When the newest pod of a member that was seen was created.")
    public String newestPod;

    @JsonPropertyDescription("The voters that the fence has given time to elect a leader.")
    public List<String> electing;

    @JsonPropertyDescription("True while a voter still knows a leader.")
    public Boolean leaderKnown;

    @JsonPropertyDescription("The operator's uptime at the last look.")
    public Uptime uptime;

    @JsonPropertyDescription("The expected uid/generation/replicas.")
    public List<String> statefulSetVersions;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class Uptime {

    @JsonPropertyDescription("Differs with each start.")
    public String process;

    @JsonPropertyDescription("An ISO 8601 duration.")
    public String elapsed;
  }

  /** The fields that name a member, wherever the status lists one. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public abstract static class Member {

    @JsonPropertyDescription("The member's id, in hexadecimal as etcd writes it.")
    public String memberId;

    @JsonPropertyDescription("The member's name, which is its pod's.")
    public String name;
  }

  /** A voter that did not answer. */
  public static class MissingVoter extends Member {

    @JsonPropertyDescription(
        "Why it does not answer, by Kubernetes' account: Gone (its data is lost), Down (it may come"
            + " back) or Unreachable (it may be alive out of sight).")
    public String missing;

    @JsonPropertyDescription("What Kubernetes says of it, in words.")
    public String detail;
  }

  /** The voter that the cluster is rebuilt from. */
  public static class Survivor extends Member {

    @JsonPropertyDescription("The pod's ordinal in the StatefulSet.")
    public Integer ordinal;

    @JsonPropertyDescription("The raft term that it was in; 0 where it is not known.")
    public Long raftTerm;

    @JsonPropertyDescription(
        "The committed raft index that it had, or the last one on its disk if it did not answer; 0 where it is not known.")
    public Long raftIndex;

    @JsonPropertyDescription(
        "The newest revision that it had; at least that, where basis is LastSeen.")
    public Long revision;

    @JsonPropertyDescription(
        "Where these figures are from. Answered: the member answered when it was chosen, as also"
            + " where this is not written. LastSeen: it served no clients, and its disk had"
            + " that revision, or it was last seen at it; it may have later ones.")
    public String basis;
  }
}
