package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** {@code spec.backup} of an EtcdCluster. */
@ValidationRule(
    value =
        ValidationRules.UNCHANGED
            + "!has(self.continuous) || self.destination.provider != 'volume'",
    optionalOldSelf = true,
    message = BackupSpec.LOG_NEEDS_BUCKET)
public class BackupSpec implements SparseJson {
  public static final String LOG_NEEDS_BUCKET =
      "spec.backup.continuous needs a destination with the provider s3, gcs or azure: its pod would keep a claim from all others";
  public static final String INVALID_COMPRESSION = "spec.backup.compression must be gzip or zstd";

  @JsonPropertyDescription("How often a backup is made. From 1m to 30d.")
  @Size(max = 64)
  @ValidationRule(
      value =
          ValidationRules.UNCHANGED
              + "self == '' || "
              + Cel.DURATION_WITH
              + "seconds >= "
              + Cel.MINUTE
              + " && seconds <= "
              + 30 * Cel.DAY
              + ")",
      optionalOldSelf = true,
      message = "spec.backup.every must be from 1m to 30d, such as 1h")
  @Default("1h")
  public String every;

  @JsonPropertyDescription(
      "How long backups are kept: all of the last day, then one of each day. The newest three always"
          + " stay. From 1d to 3650d.")
  @Size(max = 64)
  @ValidationRule(
      value =
          ValidationRules.UNCHANGED
              + "self == '' || "
              + Cel.DURATION_WITH
              + "seconds >= "
              + Cel.DAY
              + " && seconds <= "
              + 3650 * Cel.DAY
              + ")",
      optionalOldSelf = true,
      message = "spec.backup.retention must be from 1d to 3650d, such as 30d")
  @Default("30d")
  public String retention;

  @JsonPropertyDescription("Where backups are kept.")
  @Required
  public DestinationSpec destination;

  @JsonPropertyDescription("gzip, which is the default, or zstd, which is faster.")
  @Size(max = 16)
  @ValidationRule(
      value = ValidationRules.UNCHANGED + "self in ['gzip', 'zstd']",
      optionalOldSelf = true,
      message = INVALID_COMPRESSION)
  public String compression;

  @JsonPropertyDescription("With it, backups are encrypted with age.")
  public EncryptionSpec encryption;

  @JsonPropertyDescription("With it, a log of all writes is stored between the backups.")
  public Continuous continuous;

  public static class Continuous implements SparseJson {
    @JsonPropertyDescription("How long a write waits before it is stored. From 1s to 5m.")
    @Size(max = 64)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + Cel.DURATION_WITH
                + "seconds >= 1 && seconds <= "
                + 5 * Cel.MINUTE
                + ")",
        optionalOldSelf = true,
        message = "spec.backup.continuous.every must be from 1s to 5m, such as 5s")
    @Default("5s")
    public String every;
  }
}
