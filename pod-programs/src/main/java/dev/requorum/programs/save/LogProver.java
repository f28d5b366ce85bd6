package dev.requorum.programs.save;

import com.google.common.base.Ascii;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.LogProof.Result;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.BackupReport.Work;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.ProofOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.compare.ChangeHash;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.fetch.FetchBackupCommand;
import dev.requorum.programs.log.RefutedRevisions;
import dev.requorum.programs.log.Replay;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.LimitedTask;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Replays the log onto a former backup, and compares the result with the backup that was just
 * stored. The former one takes the place of the new snapshot in the scratch space, and the result
 * is only hashed.
 *
 * @param backup the new one, whose snapshot is deleted
 */
record LogProver(
    ProofOrder order,
    Destination destination,
    BackupDescription backup,
    PodFiles place,
    BackupProgress progress) {
  /** No etcd opens the former backup, which is of a newer version after a downgrade. */
  private static final String ANY_ETCD = "3.99.0";

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** A termination message has room for some thousand bytes. */
  private static final int LONGEST_CAUSE = 400;

  /** Returns within the limit of the order, whatever fails. */
  LogProof prove() {
    if (backup.revision() <= order.after()) {
      return result(Result.PROVEN, Optional.empty());
    }
    try {
      return LimitedTask.run("proof", order.limit(), this::compare);
    } catch (ExecutionException e) {
      return notProven(
          e.getCause() instanceof BackupFailure known
              ? String.valueOf(known.getMessage())
              : String.valueOf(e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return notProven("it was interrupted");
    } catch (TimeoutException e) {

      return notProven(
          "the proof did not end within %d minutes".formatted(order.limit().toMinutes()));
    }
  }

  LogProof notProven(String why) {
    return result(Result.NOT_PROVEN, Optional.of(why));
  }

  private LogProof broken(String why) {
    return result(Result.BROKEN, Optional.of(why));
  }

  private LogProof result(Result result, Optional<String> why) {
    Instant at = backup.savedBy().orElseThrow().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    return new LogProof(
        result, order.after(), at, why.map(text -> Ascii.truncate(text, LONGEST_CAUSE, "...")));
  }

  private LogProof compare() throws IOException, InterruptedException {
    progress.at(Work.PROVING_THE_LOG, 0, 0);
    long compacted;
    ChangeHash.Value expected;
    try (BoltFile file = BoltFile.open(place.snapshot())) {
      // The former backup may be compacted up to its own revision.
      compacted = Math.max(order.after(), new SnapshotData(file).compacted());
      try (ChangeHash hash = hash(compacted)) {
        file.forEach(SnapshotData.CHANGES, hash);
        expected = hash.value();
      }
    }
    Files.delete(place.snapshot());
    BackupDescription former;
    try {
      former = fetchFormer();
    } catch (BackupFailure e) {
      if (e.exitCode() != TaskCommands.DAMAGED && e.exitCode() != TaskCommands.MISSING) {
        throw e;
      }
      return broken("the former backup cannot be restored: " + e.getMessage());
    }
    try (Bucket bucket = new Bucket(destination);
        BoltFile file = BoltFile.open(place.snapshot());
        ChangeHash hash = hash(compacted)) {
      var log = new StoredLog(bucket, backup.timeline().orElseThrow(), AgeKeys.all(order.keys()));
      awaitLastRevision(log);
      Replayed replayed = replay(file, log, hash);
      if (replayed.revision() < backup.revision()) {
        return endedEarly(replayed);
      }
      return hash.value().equals(expected)
          ? result(Result.PROVEN, Optional.empty())
          : differs(former, log);
    }
  }

  private Replayed replay(BoltFile former, StoredLog log, ChangeHash hash) throws IOException {
    AtomicLong bytes = new AtomicLong();
    return Replay.changes(
        former,
        log,
        one -> one.number() <= backup.revision(),
        (position, stored) -> {
          progress.at(Work.PROVING_THE_LOG, bytes.addAndGet(stored.remaining()), 0);
          hash.accept(position, stored);
        });
  }

  private ChangeHash hash(long compacted) throws IOException {
    return new ChangeHash(compacted, place.scratch());
  }

  /** Just as a restore does. The termination message must stay as it is. */
  private BackupDescription fetchFormer() throws IOException {
    Path description = place.scratch().resolve("former.json");
    var fetch =
        new FetchOrder(
            destination,
            Optional.of(order.former()),
            Optional.empty(),
            Optional.empty(),
            ANY_ETCD,
            Optional.empty(),
            order.keys(),
            Optional.empty());
    new FetchBackupCommand(fetch)
        .run(new PodFiles(place.scratch(), place.certificates(), description));
    return Json.read(Files.readString(description), BackupDescription.class);
  }

  private void awaitLastRevision(StoredLog log) throws InterruptedException {
    Instant end = backup.savedBy().orElseThrow().plus(order.delay());
    while (Instant.now().isBefore(end) && !log.reaches(backup.revision())) {
      Thread.sleep(PAUSE.toMillis());
    }
  }

  private LogProof endedEarly(Replayed replayed) {
    if (replayed.stoppedBy().isPresent()) {
      return broken(replayed.stoppedBy().get());
    }
    return replayed.revision() < order.stored()
        ? broken(
            "it ends at revision %d, although it was stored up to %d"
                .formatted(replayed.revision(), order.stored()))
        : notProven("it is behind, at revision %d".formatted(replayed.revision()));
  }

  private LogProof differs(BackupDescription former, StoredLog log) {
    if (!former.notCompared().isEmpty() || !backup.notCompared().isEmpty()) {
      return notProven("it gives other data, but no majority has confirmed one of the two backups");
    }
    var refuted = new RefutedRevisions(order.after() + 1, backup.revision());
    try {
      refuted.store(log.bucket(), log.timeline());
      return broken("it gives other data than the backup has");
    } catch (BackupFailure e) {
      return broken(
          "it gives other data than the backup has, and a restore will not know: "
              + e.getMessage());
    }
  }
}
