package dev.requorum.programs.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.ByteStreams;
import dev.requorum.core.backup.BackupName;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.TaskCommands;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * {@code fetch-backup}: downloads a snapshot, unpacks it, and checks it: a backup by its
 * description, any other file as a {@link ForeignSnapshot}. The first container of a restore's pod
 * runs it.
 */
record FetchBackupCommand(FetchOrder order) {

  private static final Pattern MINOR = Pattern.compile("v?3\\.([0-9]+)\\..*");

  void run(PodFiles place) throws IOException {
    try (Bucket bucket = new Bucket(order.destination())) {
      Catalog catalog = new Catalog(bucket);
      String path = order.file().orElseGet(() -> newest(catalog).snapshot());
      Optional<BackupName> backup = BackupName.of(path);
      if (backup.isPresent()) {
        fetch(bucket, catalog.describe(backup.get()), place);
      } else {
        new ForeignSnapshot(path, place.snapshot(), order.room()).from(bucket.stream(path));
      }
    } catch (BackupFailure e) {
      throw e.isOfMissingFile()
          ? new BackupFailure(TaskCommands.MISSING, String.valueOf(e.getMessage()))
          : e;
    }
  }

  private BackupName newest(Catalog catalog) {
    ClusterRef of = order.cluster().orElseThrow();
    String none = "the %s has no backup of %s".formatted(order.destination().name(), of);
    List<BackupName> all = catalog.of(of);
    if (all.isEmpty()) {
      throw catalog.hasNothingOf(of)
          ? new BackupFailure(TaskCommands.NEVER_BACKED_UP, none)
          : new BackupFailure(TaskCommands.DAMAGED, none + ", only files without a description");
    }
    Instant latest = order.before().orElse(Instant.MAX);
    return BackupName.newest(all, latest)
        .orElseThrow(
            () -> new BackupFailure(TaskCommands.MISSING, none + " from before " + latest));
  }

  private void fetch(Bucket bucket, BackupDescription backup, PodFiles place) throws IOException {
    if (minor(backup.etcdVersion()) > minor(order.etcdVersion())) {
      throw new BackupFailure(
          "backup %s is of etcd %s, and etcd %s cannot read it: set spec.version to %s or newer"
              .formatted(
                  backup.file(), backup.etcdVersion(), order.etcdVersion(), backup.etcdVersion()));
    }
    BackupFailure.requireRoom(order.room(), backup.file(), backup.databaseBytes());
    if (!unpack(bucket, backup.file(), place).equals(Optional.of(backup.sha256()))) {
      String older =
          order.file().isPresent()
              ? ""
              : ". To restore an older backup, set a time before " + backup.takenAt();
      throw new BackupFailure(
          TaskCommands.DAMAGED, backup.file() + " was damaged after it was stored" + older);
    }
    place.say(Json.write(backup));
  }

  private static int minor(String version) {
    Matcher parts = MINOR.matcher(version);
    return parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
  }

  /** Returns the SHA-256 of the file as it is stored; empty if it cannot be unpacked. */
  private static Optional<String> unpack(Bucket bucket, String path, PodFiles place) {
    try (var stored = new HashingInputStream(Hashing.sha256(), bucket.stream(path))) {
      InputStream content = new GZIPInputStream(stored, 1 << 16);
      Files.copy(content, place.snapshot(), StandardCopyOption.REPLACE_EXISTING);
      ByteStreams.exhaust(stored);
      return Optional.of(stored.hash().toString());
    } catch (ZipException | EOFException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new BackupFailure(
          "%s cannot be unpacked into %s: %s".formatted(path, place.scratch(), e.getMessage()), e);
    }
  }
}
