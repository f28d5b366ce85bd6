package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** {@code spec.upkeep} of an EtcdCluster. */
public class UpkeepSpec implements SparseJson {

  private static final String WINDOW =
      "^([01][0-9]|2[0-3]):[0-5][0-9]-([01][0-9]|2[0-3]):[0-5][0-9]$";

  @JsonPropertyDescription(
      "Whether the operator defragments members, and ends the alarm NOSPACE once there is room."
          + " Before etcd 3.5.23 and 3.6.5 it defragments only to end that alarm.")
  @Default("true")
  public Boolean enabled;

  @JsonPropertyDescription(
      "When a defragmentation may begin, in UTC, such as 22:00-04:00. The default is at any time. A full database does not wait for it.")
  @Size(max = 64)
  @ValidationRule(
      value = "self.matches('" + WINDOW + "')",
      message = "spec.upkeep.window must be two times of day in UTC, such as 22:00-04:00")
  public String window;
}
