package dev.requorum.operator.spec;

import com.google.common.base.Strings;
import dev.requorum.operator.api.BackupSpec;
import dev.requorum.operator.api.DestinationSpec;
import dev.requorum.operator.api.EtcdCluster;
import java.time.Duration;
import java.util.Optional;

/**
 * What {@code spec.backup} asks for.
 *
 * @param every how often a backup is made
 * @param retention how long backups are kept
 * @param refusal the first field that is invalid, and what is valid; empty if there is none
 */
public record BackupAsked(
    Duration every, Duration retention, DestinationSpec destination, Optional<String> refusal) {

  /** Reads it from a manifest; empty if no backups are to be made. */
  public static Optional<BackupAsked> by(EtcdCluster cluster) {
    return Optional.ofNullable(cluster.getSpec()).map(spec -> spec.backup).map(BackupAsked::of);
  }

  /** Why no backup of a cluster can be made, and what is valid; empty if one can. */
  public static Optional<String> refusal(EtcdCluster cluster) {
    Optional<BackupAsked> asked = by(cluster);
    return asked.isEmpty()
        ? Optional.of(
            "EtcdCluster %s has no spec.backup, which says where backups are kept"
                .formatted(cluster.name()))
        : asked.get().refusal();
  }

  private static BackupAsked of(BackupSpec given) {
    Objections objections = new Objections();
    Duration every =
        Optional.ofNullable(Strings.emptyToNull(given.every))
            .flatMap(text -> objections.duration("spec.backup.every", text, "1m", "30d", "1h"))
            .orElse(Duration.ofHours(1));
    Duration retention =
        Optional.ofNullable(Strings.emptyToNull(given.retention))
            .flatMap(
                text -> objections.duration("spec.backup.retention", text, "1d", "3650d", "30d"))
            .orElse(Duration.ofDays(30));
    new SpecRules(objections).destination("spec.backup.destination", given.destination);
    return new BackupAsked(every, retention, given.destination, objections.first());
  }
}
