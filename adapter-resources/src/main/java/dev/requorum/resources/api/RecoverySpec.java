package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** {@code spec.recovery} of an EtcdCluster. */
@ValidationRule(
    value =
        "!has(self.downGracePeriod) || duration(self.downGracePeriod) == duration('10m') ||"
            + " duration(self.downGracePeriod) >= duration(has(self.gracePeriod) ? self.gracePeriod"
            + " : '60s')",
    message =
        "spec.recovery.downGracePeriod must not be shorter than spec.recovery.gracePeriod, which is"
            + " 60s where it is not given")
public class RecoverySpec implements SparseJson {

  /** The greatest {@link #revisionBump}: nine thousand such restores fit into a revision. */
  public static final long LARGEST_BUMP = 1_000_000_000_000_000L;

  static final String DURATION = "^([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$";
  private static final String UP_TO_A_DAY =
      "duration(self) >= duration('1s') && duration(self) <= duration('24h')";
  private static final String UP_TO_A_WEEK =
      "duration(self) >= duration('1m') && duration(self) <= duration('168h')";

  @JsonPropertyDescription(
      "How a lost quorum is recovered. Restore: the database of the survivor is restored"
          + " beside the original, as a new cluster with a raised revision. ForceNewCluster: a"
          + " copy of its data is started with --force-new-cluster. The default is Restore if the"
          + " version of etcd supports it. A strategy that is unsafe with the version of etcd is"
          + " replaced by the other one, and the plan says so.")
  @Pattern("^(Restore|ForceNewCluster)$")
  public String strategy;

  @JsonPropertyDescription(
      "Who decides that the cluster is rebuilt. Automatic: the operator, when the loss is"
          + " certain. Approve: a human, by annotating the EtcdCluster with"
          + " operator.etcd.io/approve-recovery=<status.recovery.plan.hash>. Never: nobody. A loss"
          + " is only reported. The same goes for replacing a member whose data is damaged.")
  @Pattern("^(Automatic|Approve|Never)$")
  @Default("Automatic")
  public String mode;

  @JsonPropertyDescription(
      "How long a loss of quorum is observed without interruption before the cluster is"
          + " rebuilt, if the volumes of all missing members are gone. From 1s to 24h.")
  @Size(min = 2, max = 16)
  @Pattern(DURATION)
  @Default("60s")
  @ValidationRule(value = UP_TO_A_DAY, message = "spec.recovery.gracePeriod must be from 1s to 24h")
  public String gracePeriod;

  @JsonPropertyDescription(
      "The same if a missing member still has its volume and may come back with it. From 1s"
          + " to 24h. The default grows with a longer gracePeriod.")
  @Size(min = 2, max = 16)
  @Pattern(DURATION)
  @Default("10m")
  @ValidationRule(
      value = UP_TO_A_DAY,
      message = "spec.recovery.downGracePeriod must be from 1s to 24h")
  public String downGracePeriod;

  @JsonPropertyDescription(
      "How many rebuilds may begin within attemptWindow. From 1 to 10. The next loss is"
          + " reported, and waits until the window has passed.")
  @Min(1)
  @Max(10)
  @Default("3")
  public Integer maxAttempts;

  @JsonPropertyDescription("The time in which rebuilds count towards maxAttempts. From 1m to 168h.")
  @Size(min = 2, max = 16)
  @Pattern(DURATION)
  @Default("1h")
  @ValidationRule(
      value = UP_TO_A_WEEK,
      message = "spec.recovery.attemptWindow must be from 1m to 168h")
  public String attemptWindow;

  @JsonPropertyDescription(
      "The shortest time between the beginnings of two rebuilds. From 1s to 24h.")
  @Size(min = 2, max = 16)
  @Pattern(DURATION)
  @Default("1m")
  @ValidationRule(value = UP_TO_A_DAY, message = "spec.recovery.coolDown must be from 1s to 24h")
  public String coolDown;

  @JsonPropertyDescription(
      "How old a backup may be when all volumes are lost, so that the cluster is rebuilt from it"
          + " without an approval. From 1m to 365d. The default is twice spec.backup.every.")
  @Size(max = 64)
  @ValidationRule(
      value =
          ValidationRules.UNCHANGED
              + Cel.DURATION_WITH
              + "seconds >= "
              + Cel.MINUTE
              + " && seconds <= "
              + 365 * Cel.DAY
              + ")",
      optionalOldSelf = true,
      message = "spec.recovery.maxBackupAge must be from 1m to 365d, such as 2h")
  public String maxBackupAge;

  @JsonPropertyDescription(
      "Leases with a TTL up to this count as sessions. A rebuild that may lose writes revokes them before a client is served, so that no lock has two holders. From 0s, which keeps all leases, to 24h. The default is 10m.")
  @Size(min = 2, max = 16)
  @Pattern(DURATION)
  @ValidationRule(
      value = ValidationRules.UNCHANGED + "duration(self) <= duration('24h')",
      optionalOldSelf = true,
      message = "spec.recovery.endLeasesUpTo must be from 0s to 24h")
  public String endLeasesUpTo;

  @JsonPropertyDescription(
      "How much a restore raises the revision of the cluster, so that no client sees a"
          + " revision twice. It must be more than the cluster writes while a member is out of"
          + " date. From 1 to 1000000000000000.")
  @Min(1)
  @Max(LARGEST_BUMP)
  @Default("1000000000")
  public Long revisionBump;
}
