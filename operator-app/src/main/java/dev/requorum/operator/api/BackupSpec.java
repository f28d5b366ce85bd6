package dev.requorum.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;

/** {@code spec.backup} of an EtcdCluster. */
public class BackupSpec implements SparseJson {

  static final String DURATION = "^([0-9]{1,4}d)?([0-9]{1,5}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$";

  @JsonPropertyDescription("How often a backup is made. From 1m to 30d.")
  @Pattern(DURATION)
  @Default("1h")
  public String every;

  @JsonPropertyDescription(
      "How long backups are kept: all of the last day, then one of each day. The newest three always"
          + " stay. From 1d to 3650d.")
  @Pattern(DURATION)
  @Default("30d")
  public String retention;

  @JsonPropertyDescription("Where backups are kept.")
  @Required
  public DestinationSpec destination;
}
