package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** {@code spec.compaction} of an EtcdCluster. */
@ValidationRule(
    value = ValidationRules.UNCHANGED + "has(self.keep) != has(self.revisions)",
    optionalOldSelf = true,
    message = CompactionSpec.ONE_OF)
public class CompactionSpec implements SparseJson {

  public static final String ONE_OF =
      "spec.compaction must have exactly one of keep and revisions, such as {keep: 1h}";

  public static final String NO_OPTIONS =
      "spec.etcdOptions must not set --auto-compaction-mode or --auto-compaction-retention together with spec.compaction";

  /** Matches the options of etcd that this field sets; in RE2 and Java. */
  public static final String OPTION = "^--?auto-compaction-.*";

  @JsonPropertyDescription("For how long former values are kept at least. From 1s to 720h.")
  @Size(min = 2, max = 16)
  @Pattern(RecoverySpec.DURATION)
  @ValidationRule(
      value =
          ValidationRules.UNCHANGED
              + "duration(self) >= duration('1s') && duration(self) <= duration('720h')",
      optionalOldSelf = true,
      message = "spec.compaction.keep must be from 1s to 720h")
  public String keep;

  @JsonPropertyDescription(
      "How many revisions are kept at least. etcd compacts the others every five minutes.")
  @Min(1)
  public Long revisions;

  /** The options of etcd that do this. */
  public List<String> options() {
    return keep == null
        ? List.of("--auto-compaction-mode=revision", "--auto-compaction-retention=" + revisions)
        : List.of("--auto-compaction-mode=periodic", "--auto-compaction-retention=" + keep);
  }
}
