package dev.requorum.fabric8.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.record.Backup;
import java.util.Optional;

/** {@code status.backup.log.start} of an EtcdCluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public class LogStartStatus {
  @JsonPropertyDescription("The point of no return of the rebuild.")
  public String at;

  @JsonPropertyDescription("The file of a backup from before the rebuild.")
  public String backup;

  @JsonPropertyDescription("That backup and its log give this revision.")
  public Long revision;

  @JsonPropertyDescription("The time of that data.")
  public String completeAt;

  @JsonPropertyDescription("True if the log continues that data. Otherwise it needs a new backup.")
  public Boolean linked;

  static LogStartStatus of(LogRecord.Start start) {
    LogStartStatus status = new LogStartStatus();
    status.at = start.at().toString();
    start
        .former()
        .ifPresent(
            data -> {
              status.backup = data.name();
              status.revision = data.revision();
              status.completeAt = data.takenAt().toString();
            });
    status.linked = start.linked();
    return status;
  }

  Optional<LogRecord.Start> toStart() {
    Optional<Backup> former =
        BackupStatusMapper.instant(completeAt)
            .filter(any -> backup != null && revision != null)
            .map(time -> new Backup(backup, time, revision));
    return BackupStatusMapper.instant(at)
        .map(
            time ->
                new LogRecord.Start(
                    time, former, former.isPresent() && Boolean.TRUE.equals(linked)));
  }
}
