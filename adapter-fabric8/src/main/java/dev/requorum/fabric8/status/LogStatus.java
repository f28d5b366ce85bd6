package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.ports.backup.LogRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code status.backup.log} of an EtcdCluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public class LogStatus {
  @JsonPropertyDescription("Its directory in the bucket. Each rebuild begins another one.")
  public String timeline;

  @JsonPropertyDescription("Identifies the bucket.")
  public String location;

  @JsonPropertyDescription("From this time until completeAt, a cluster can start from any moment.")
  public String since;

  @JsonPropertyDescription(
      "The revision with which it began, or of the backup that found it broken.")
  public Long after;

  @JsonPropertyDescription("All revisions up to this one are proven to be stored.")
  public Long revision;

  @JsonPropertyDescription(
      "All writes that were acknowledged before this time are proven to be stored.")
  public String completeAt;

  @JsonPropertyDescription("The time of the last backup that replayed it, and got its own data.")
  public String provenAt;

  @JsonPropertyDescription("The revision of that backup.")
  public Long provenRevision;

  @JsonPropertyDescription("True if no more revisions follow. It begins again with a backup.")
  public Boolean ended;

  @JsonPropertyDescription("It needs a backup that is taken from this time on.")
  public String snapshotDueAfter;

  @JsonPropertyDescription("Changes with each change of a user or a role.")
  public Long revisionOfUsers;

  @JsonPropertyDescription("Why it has ended, or does not get on.")
  public String trouble;

  @JsonPropertyDescription("The rebuild with which it began.")
  public LogStartStatus start;

  public static LogStatus of(LogRecord record) {
    LogStatus status = new LogStatus();
    record
        .chain()
        .ifPresent(
            chain -> {
              status.timeline = chain.timeline();
              status.location = chain.location();
              status.since = chain.since().toString();
              status.after = chain.after();
              status.start = chain.start().map(LogStartStatus::of).orElse(null);
              status.revision = chain.revision();
              status.completeAt = chain.completeAt().toString();
              status.ended = chain.ended() ? true : null;
            });
    status.snapshotDueAfter = record.snapshotDueAfter().map(Instant::toString).orElse(null);
    record.revisionOfUsers().ifPresent(number -> status.revisionOfUsers = number);
    status.trouble = record.trouble().orElse(null);
    status.provenAt = record.proven().map(one -> one.at().toString()).orElse(null);
    status.provenRevision = record.proven().map(LogRecord.Proven::revision).orElse(null);
    return status;
  }

  /** A chain with a field that is missing or unreadable is left out, so the log begins again. */
  public LogRecord toRecord() {
    Optional<LogRecord.Chain> chain =
        BackupStatusMapper.instant(since)
            .filter(
                any -> timeline != null && location != null && after != null && revision != null)
            .flatMap(
                first ->
                    BackupStatusMapper.instant(completeAt)
                        .map(
                            last ->
                                new LogRecord.Chain(
                                    timeline,
                                    location,
                                    first,
                                    after,
                                    revision,
                                    last,
                                    Boolean.TRUE.equals(ended))))
            .map(one -> one.withStart(Optional.ofNullable(start).flatMap(LogStartStatus::toStart)));
    return new LogRecord(
        chain,
        BackupStatusMapper.instant(snapshotDueAfter),
        revisionOfUsers == null ? OptionalLong.empty() : OptionalLong.of(revisionOfUsers),
        Optional.ofNullable(trouble),
        BackupStatusMapper.instant(provenAt)
            .filter(any -> provenRevision != null)
            .map(at -> new LogRecord.Proven(at, provenRevision)));
  }
}
