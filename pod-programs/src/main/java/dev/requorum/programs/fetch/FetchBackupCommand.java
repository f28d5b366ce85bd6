package dev.requorum.programs.fetch;

import com.google.common.base.Throwables;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.ByteStreams;
import dev.requorum.core.backup.BackupName;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.FetchResult;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.log.PrefixReplay;
import dev.requorum.programs.log.Replay;
import dev.requorum.programs.log.Segments;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.packing.SnapshotFile;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code fetch-backup}: downloads a snapshot, unpacks it, and checks it: a backup by its
 * description, any other file as a {@link ForeignSnapshot}. The first container of a restore's pod
 * runs it.
 */
public record FetchBackupCommand(FetchOrder order, KnownStarts known) {

  private static final byte[] AGE = "age-encryption.org/".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern MINOR = Pattern.compile("v?3\\.([0-9]+)\\..*");

  /** For a pod that has only the bucket to go by. */
  public FetchBackupCommand(FetchOrder order) {
    this(order, KnownStarts.NONE);
  }

  public void run(PodFiles place) throws IOException {
    try (Bucket bucket = new Bucket(order.destination())) {
      Catalog catalog = new Catalog(bucket);
      AgeKeys keys = AgeKeys.all(order.keys());
      Optional<String> foreign = order.file().filter(path -> BackupName.of(path).isEmpty());
      if (foreign.isPresent()) {
        new ForeignSnapshot(foreign.get(), place.snapshot(), order.room())
            .from(decrypted(bucket, foreign.get(), keys));
      } else {
        RestorePath path = RestorePath.of(order, known, catalog);
        BackupDescription backup = path.backup();
        fetch(bucket, backup, keys, place);
        place.say(Json.writeBoth(backup, new FetchResult(replay(bucket, path, keys, place))));
      }
    } catch (BackupFailure e) {
      throw Bucket.isMissingFile(e)
          ? new BackupFailure(TaskCommands.MISSING, String.valueOf(e.getMessage()))
          : e;
    }
  }

  /** A backup, and how far its log was replayed. */
  public record Fetched(BackupDescription backup, Replayed replayed) {}

  /**
   * Fetches and checks the same data, but passes on the keys of one prefix, and leaves no snapshot.
   */
  public Fetched read(PrefixReplay prefix, PodFiles place) throws IOException {
    try (Bucket bucket = new Bucket(order.destination())) {
      AgeKeys keys = AgeKeys.all(order.keys());
      RestorePath path = RestorePath.of(order, known, new Catalog(bucket));
      fetch(bucket, path.backup(), keys, place);
      Segments log =
          path.log(bucket, keys)
              .orElse((from, reader) -> Optional.of("no log continues that backup"));
      Replayed replayed = prefix.onto(place.snapshot(), log, path.wanted());
      requireRevision(path, Optional.of(replayed));
      return new Fetched(path.backup(), path.explained(replayed));
    }
  }

  /** A file of another tool, without its encryption if it has one. */
  private InputStream decrypted(Bucket bucket, String path, AgeKeys keys) throws IOException {
    InputStream file = bucket.stream(path);
    file.mark(AGE.length);
    boolean encrypted = Arrays.equals(file.readNBytes(AGE.length), AGE);
    file.reset();
    return encrypted
        ? keys.decrypting(file)
            .orElseThrow(() -> new BackupFailure(TaskCommands.DAMAGED, noKey(path, "with age")))
        : file;
  }

  private String noKey(String file, String how) {
    String secrets =
        order.keys().stream()
            .map(Destination.MountedSecret::name)
            .collect(Collectors.joining(" or "));
    return "%s is encrypted %s. %s"
        .formatted(
            file,
            how,
            secrets.isEmpty()
                ? "Name the Secret with its key in encryption.secretRef"
                : "Add its key to Secret " + secrets);
  }

  private void fetch(Bucket bucket, BackupDescription backup, AgeKeys keys, PodFiles place)
      throws IOException {
    if (minor(backup.etcdVersion()) > minor(order.etcdVersion())) {
      throw new BackupFailure(
          "backup %s is of etcd %s, and etcd %s cannot read it: set spec.version to %s or newer"
              .formatted(
                  backup.file(), backup.etcdVersion(), order.etcdVersion(), backup.etcdVersion()));
    }
    BackupFailure.requireRoom(order.room(), backup.file(), backup.databaseBytes());
    SnapshotFormat format =
        SnapshotFormat.of(backup.file())
            .orElseThrow(
                () ->
                    new BackupFailure(
                        backup.file() + " has a format that this release does not know"));
    if (format.encrypted() && Collections.disjoint(backup.recipients(), keys.recipients())) {
      // not as damage, or a rebuild would go on to an older backup
      throw new BackupFailure(
          noKey("the backup", "for " + String.join(" and ", backup.recipients())));
    }
    if (!unpack(bucket, backup.file(), new SnapshotFile(format, keys), place)
        .equals(Optional.of(backup.sha256()))) {
      String older =
          order.file().isPresent()
              ? ""
              : ". To restore an older backup, set a time before " + backup.takenAt();
      throw new BackupFailure(
          TaskCommands.DAMAGED, backup.file() + " was damaged after it was stored" + older);
    }
  }

  /** Replaces the snapshot with a later one. Empty if there is no log, or none is wanted. */
  private Optional<Replayed> replay(Bucket bucket, RestorePath path, AgeKeys keys, PodFiles place)
      throws IOException {
    BackupDescription backup = path.backup();
    Optional<Segments> log = order.upTo().flatMap(any -> path.log(bucket, keys));
    Optional<Replayed> replayed = Optional.empty();
    if (log.isPresent()) {
      Path later = place.scratch().resolve("replayed.db");
      replayed = Optional.of(Replay.onto(place.snapshot(), log.get(), path.wanted(), later));
      Files.move(later, place.snapshot(), StandardCopyOption.REPLACE_EXISTING);
      BackupFailure.requireRoom(order.room(), backup.file(), Files.size(place.snapshot()));
    }
    requireRevision(path, replayed);
    return replayed.map(path::explained);
  }

  private static void requireRevision(RestorePath path, Optional<Replayed> replayed) {
    Moment upTo = path.upTo();
    long has = replayed.map(Replayed::revision).orElse(path.backup().revision());
    if (upTo.revision().orElse(has) != has) {
      throw new BackupFailure(
          TaskCommands.MISSING,
          "revision %d is not stored. The last one before it is %d%s"
              .formatted(
                  upTo.revision().getAsLong(),
                  has,
                  replayed.flatMap(Replayed::stoppedBy).map(": "::concat).orElse("")));
    }
  }

  private static int minor(String version) {
    Matcher parts = MINOR.matcher(version);
    return parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
  }

  /** Returns the SHA-256 of the file as it is stored; empty if it cannot be unpacked. */
  private static Optional<String> unpack(
      Bucket bucket, String path, SnapshotFile file, PodFiles place) {
    try (var stored = new HashingInputStream(Hashing.sha256(), bucket.stream(path));
        OutputStream out = Files.newOutputStream(place.snapshot())) {
      try (InputStream content = file.unpacking(stored)) {
        byte[] piece = new byte[1 << 16];
        for (int length = content.read(piece); length >= 0; length = content.read(piece)) {
          write(out, piece, length);
        }
        ByteStreams.exhaust(stored);
      } catch (IOException damaged) {
        return Optional.empty();
      }
      return Optional.of(stored.hash().toString());
    } catch (IOException | UncheckedIOException e) {
      throw new BackupFailure(
          "%s cannot be unpacked into %s: %s"
              .formatted(path, place.scratch(), Throwables.getRootCause(e).getMessage()),
          e);
    }
  }

  /** A full disk must not be taken for a damaged file. */
  private static void write(OutputStream out, byte[] piece, int length) {
    try {
      out.write(piece, 0, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
