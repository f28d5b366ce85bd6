package dev.requorum.ports.task;

import java.util.Objects;

/**
 * How far the container of a backup's pod is that runs now.
 *
 * @param total how many bytes it will be; 0 if that is unknown
 */
public record BackupReport(Work work, long bytes, long total) {
  public BackupReport {
    Objects.requireNonNull(work, "work");
  }

  public enum Work {
    SAVING,
    STORING,
    PROVING_THE_LOG
  }
}
