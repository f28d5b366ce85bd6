package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.Destination.MountedSecret;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the files of new backups are written.
 *
 * @param keySecret the Secret whose entry {@code key.txt} has a key of age; empty for no
 *     encryption. Only pods read it
 * @param logged whether a continuous log follows them. If not, no pod touches the directory of logs
 */
public record BackupFiles(Compression compression, Optional<String> keySecret, boolean logged) {
  public static BackupFiles gzip() {
    return new BackupFiles(Compression.GZIP, Optional.empty(), false);
  }

  /**
   * The Secrets that may have the key of older files: today's, to which it may have moved, and
   * theirs.
   */
  List<String> keySecretsWith(Stream<String> former) {
    return Stream.concat(keySecret.stream(), former).toList();
  }

  /** The same for all backups on record. */
  List<String> keySecretsOf(BackupRecord record) {
    return keySecretsWith(record.backups().stream().flatMap(one -> one.keySecret().stream()));
  }

  /** Where a container finds these Secrets. */
  static List<MountedSecret> mounted(List<String> secrets) {
    return secrets.stream()
        .distinct()
        .map(name -> new MountedSecret(name, "/age-keys/" + name))
        .toList();
  }

  /** The container starts without them, too: it may need no key, and says which one is missing. */
  static void mount(List<MountedSecret> secrets, TaskPod pod, ContainerBuilder container) {
    for (MountedSecret secret : secrets) {
      container.addToVolumeMounts(
          pod.optionalSecret(
              "age-keys-" + secrets.indexOf(secret), secret.name(), secret.directory()));
    }
    if (!secrets.isEmpty()) {
      container.addToEnv(BackupPod.FULL_COMPILER);
    }
  }
}
