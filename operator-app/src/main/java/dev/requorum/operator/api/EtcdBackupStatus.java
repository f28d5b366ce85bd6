package dev.requorum.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** {@code status} of an EtcdBackup. */
public class EtcdBackupStatus implements SparseJson {

  /** The values of {@link #phase}. */
  public static final String PENDING = "Pending";

  public static final String RUNNING = "Running";
  public static final String SUCCEEDED = "Succeeded";
  public static final String FAILED = "Failed";

  @JsonPropertyDescription("Pending, Running, Succeeded or Failed. The last two are final.")
  public String phase;

  @JsonPropertyDescription("What it waits for or does, what was stored, or why it failed.")
  public String message;

  @JsonPropertyDescription("The backup.")
  public BackupStatus.Stored stored;
}
