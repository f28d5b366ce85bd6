package dev.requorum.resources.backup;

import dev.requorum.core.backup.BackupCondition;
import dev.requorum.core.backup.BackupGoal;
import dev.requorum.fabric8.backup.BackupFiles;
import dev.requorum.fabric8.backup.BackupPodSettings;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.resources.api.EncryptionSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.database.UpkeepAsked;
import dev.requorum.resources.objects.EtcdTls;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.PodDefaults;
import dev.requorum.resources.objects.SourceLogin;
import dev.requorum.resources.validation.BackupAsked;
import dev.requorum.resources.validation.TaskPodsAsked;
import dev.requorum.resources.validation.Times;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Turns the manifest of a cluster into the goal of its backups, and the settings of their pods.
 * While its destination is refused, backups go where the newest one is.
 */
record ManifestBackups(EtcdCluster cluster, BackupAsked asked) {

  /** Empty if no backups are to be made. */
  static Optional<ManifestBackups> of(EtcdCluster cluster) {
    return BackupAsked.by(cluster)
        .map(asked -> asked.obstacle().isEmpty() ? asked : former(cluster, asked).orElse(asked))
        .map(asked -> new ManifestBackups(cluster, asked));
  }

  /** Why no backup of a cluster can be made, and what is valid; empty if one can. */
  static Optional<String> obstacle(EtcdCluster cluster) {
    String none = "EtcdCluster %s has no spec.backup, which says where backups are kept";
    return of(cluster)
        .map(found -> found.asked.obstacle())
        .orElse(Optional.of(none.formatted(cluster.name())));
  }

  private static Optional<BackupAsked> former(EtcdCluster cluster, BackupAsked asked) {
    return cluster
        .backupRecord()
        .newest()
        .flatMap(StoredBackup::place)
        .map(place -> asked.storingAt(BackupPlaces.asRecorded(place, asked.destination())))
        .filter(former -> former.obstacle().isEmpty());
  }

  BackupGoal goal() {
    return new BackupGoal(
        cluster.ref(),
        cluster.uid(),
        Times.instant(cluster.getMetadata().getCreationTimestamp()).orElse(Instant.EPOCH),
        asked.every(),
        asked.retention(),
        asked
            .obstacle()
            .map(Fact::<BackupPlace>unknown)
            .orElseGet(() -> Fact.known(BackupPlaces.of(asked.destination()))));
  }

  BackupCondition condition(Instant now) {
    return BackupCondition.of(goal(), cluster.backupRecord(), now);
  }

  /** Pods speak to members as the operator does. */
  BackupPodSettings podSettings(TlsIdentities identities, Tokens tokens) {
    return podSettings(identities, tokens, Optional::empty);
  }

  /** In a move, the password of the source is the only login that all members take. */
  BackupPodSettings podSettings(
      TlsIdentities identities, Tokens tokens, Supplier<Optional<SourceLogin>> login) {
    var tls =
        new BackupPodSettings.Tls(
            () -> clientFiles(identities, login.get()),
            EtcdTls.volumes(cluster),
            EtcdTls.mounts(),
            EtcdTls.clientArgs().toList());
    return new BackupPodSettings(
        Owners.controlledBy(cluster),
        asked.destination(),
        TaskPodsAsked.by(cluster).metadata(),
        scratch(cluster),
        Optional.of(PodDefaults.affinity(Ownership.selector(cluster))),
        Optional.of(tls),
        () ->
            Optional.of(String.join("\n", tokens.all(cluster.ref()))).filter(all -> !all.isEmpty()),
        new BackupFiles(
            asked.compression(),
            asked.encryption().flatMap(EncryptionSpec::secret),
            asked.logEvery().isPresent()));
  }

  private Optional<Map<String, String>> clientFiles(
      TlsIdentities identities, Optional<SourceLogin> login) {
    Map<String, String> files = new TreeMap<>(login.map(SourceLogin::files).orElse(Map.of()));
    identities
        .find(cluster.ref())
        .ifPresent(
            own ->
                files.putAll(
                    Map.of(
                        "tls.crt",
                        own.certificate(),
                        "tls.key",
                        own.key(),
                        "ca.crt",
                        own.trusted())));
    return Optional.of(files).filter(any -> !files.isEmpty());
  }

  /** No database is larger than its quota or its claim. */
  static BackupPodSettings.Scratch scratch(EtcdCluster cluster) {
    TaskPodsAsked pods = TaskPodsAsked.by(cluster);
    long quota = UpkeepAsked.quota(cluster).bytes();
    long largest =
        Optional.ofNullable(cluster.getSpec().storageSpec)
            .map(storage -> storage.volumeSizeRequest)
            .map(claim -> Math.min(quota, claim.getNumericalAmount().longValue()))
            .orElse(quota);
    return new BackupPodSettings.Scratch(pods.scratchClass(), pods.scratchSize(), largest);
  }
}
