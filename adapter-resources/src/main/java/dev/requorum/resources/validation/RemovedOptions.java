package dev.requorum.resources.validation;

import com.google.common.base.CharMatcher;
import dev.requorum.core.release.EtcdRelease;
import java.util.List;
import java.util.Optional;

/**
 * Options that newer minor versions of etcd no longer have. etcd does not start with them.
 *
 * <p>They are those of etcd's guides upgrade_3_6 and upgrade_3_7 and of its source, without the
 * options that the operator sets itself.
 */
public final class RemovedOptions {

  private static final String NO_V2 =
      "Remove it, if \"etcdutl check v2store\" finds no data of the v2 API";

  /** The first row that matches counts. */
  private static final List<Removed> TABLE =
      List.of(
          new Removed("enable-v2", 6, NO_V2),
          new Removed("experimental-enable-v2v3", 6, NO_V2),
          new Removed("v2-deprecation=not-yet", 6, NO_V2),
          gate("compact-hash-check-enabled", "CompactHashCheck"),
          gate("enable-lease-checkpoint", "LeaseCheckpoint"),
          gate("enable-lease-checkpoint-persist", "LeaseCheckpointPersist"),
          gate("initial-corrupt-check", "InitialCorruptCheck"),
          gate("stop-grpc-service-on-defrag", "StopGRPCServiceOnDefrag"),
          gate("txn-mode-write-with-shared-buffer", "TxnModeWriteWithSharedBuffer"),
          new Removed("experimental-(.+)", 7, "Its name is --$1 now"),
          new Removed("max-snapshots", 8, "Remove it"),
          new Removed("v2-deprecation", 8, "Remove it"));

  /**
   * @param option a regular expression for its name, with a value if etcd no longer knows that
   *     value
   * @param minor the first minor version without it
   * @param instead what to do
   */
  private record Removed(String option, int minor, String instead) {}

  private RemovedOptions() {}

  /** Says what to do if this version does not have the option. */
  public static Optional<String> refusal(String option, EtcdRelease version) {
    String given = CharMatcher.is('-').trimLeadingFrom(option);
    String name = given.split("[= ]", 2)[0];
    for (Removed row : TABLE) {
      String text = name.matches(row.option()) ? name : given;
      if (version.minor() >= row.minor() && text.matches(row.option())) {
        return Optional.of(
            "spec.etcdOptions must not set --%s: etcd 3.%d does not have it. %s"
                .formatted(name, version.minor(), text.replaceFirst(row.option(), row.instead())));
      }
    }
    return Optional.empty();
  }

  private static Removed gate(String experimental, String name) {
    return new Removed(
        "experimental-" + experimental, 7, "Use --feature-gates=%s=true or =false".formatted(name));
  }
}
