package dev.requorum.resources.validation;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Strings;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.ports.task.Compression;
import dev.requorum.resources.api.BackupSpec;
import dev.requorum.resources.api.EncryptionSpec;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code spec.backup} asks for, even if a part of it is refused. A duration out of range
 * counts as the nearest valid one. An interval that cannot be parsed counts as the default, and
 * such a retention as the longest. So a mistake neither stops backups nor deletes any.
 *
 * @param every how often a backup is made
 * @param retention how long backups are kept
 * @param encryption empty if backups are not to be encrypted
 * @param logEvery how often the continuous log is stored; empty if there is to be none
 * @param refusal the first field that is invalid, and what is valid; empty if there is none
 */
public record BackupAsked(
    Duration every,
    Duration retention,
    DestinationSpec destination,
    Compression compression,
    Optional<EncryptionSpec> encryption,
    Optional<Duration> logEvery,
    Optional<String> refusal) {

  private static final String DESTINATION = "spec.backup.destination";

  /** Reads it from a manifest; empty if no backups are to be made. */
  public static Optional<BackupAsked> by(EtcdCluster cluster) {
    return Optional.ofNullable(cluster.getSpec()).map(spec -> spec.backup).map(BackupAsked::of);
  }

  /** Why destination or key cannot be used, and what is valid; empty if they can. */
  public Optional<String> obstacle() {
    Objections objections = new Objections();
    new SpecRules(objections).destination(DESTINATION, destination);
    new SpecRules(objections).encryption("spec.backup", encryption.orElse(null));
    return objections.first();
  }

  public BackupAsked storingAt(DestinationSpec other) {
    return new BackupAsked(every, retention, other, compression, encryption, logEvery, refusal);
  }

  private static BackupAsked of(BackupSpec given) {
    Objections objections = new Objections();
    String interval = Strings.isNullOrEmpty(given.every) ? "1h" : given.every;
    Duration every =
        objections
            .nearest("spec.backup.every", interval, "1m", "30d", "1h")
            .orElse(Duration.ofHours(1));
    String kept = Strings.isNullOrEmpty(given.retention) ? "30d" : given.retention;
    Duration retention =
        objections
            .nearest("spec.backup.retention", kept, "1d", "3650d", "30d")
            .orElse(Duration.ofDays(3650));
    new SpecRules(objections).destination(DESTINATION, given.destination);
    var destination = requireNonNullElse(given.destination, new DestinationSpec());
    new SpecRules(objections).encryption("spec.backup", given.encryption);
    Optional<Compression> compression =
        Stream.of(Compression.values())
            .filter(one -> one.program().equals(given.compression))
            .findAny();
    objections.require(
        given.compression == null || compression.isPresent(), BackupSpec.INVALID_COMPRESSION);
    boolean onClaim = DestinationSpec.VOLUME.equals(destination.provider);
    objections.require(given.continuous == null || !onClaim, BackupSpec.LOG_NEEDS_BUCKET);
    Optional<Duration> logEvery =
        Optional.ofNullable(given.continuous)
            .filter(any -> !onClaim)
            .map(
                log ->
                    objections
                        .nearest(
                            "spec.backup.continuous.every",
                            requireNonNullElse(log.every, "5s"),
                            "1s",
                            "5m",
                            "5s")
                        .orElse(Duration.ofSeconds(5)));
    return new BackupAsked(
        every,
        retention,
        destination,
        compression.orElse(Compression.GZIP),
        Optional.ofNullable(given.encryption),
        logEvery,
        objections.first());
  }
}
