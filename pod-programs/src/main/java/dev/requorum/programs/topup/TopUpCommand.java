package dev.requorum.programs.topup;

import com.google.common.base.Ascii;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.FetchResult;
import dev.requorum.ports.task.TopUpOrder;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.log.Replay;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * {@code top-up}: adds the later revisions of the continuous log to a copy of a member's database.
 * If it can add none, for whatever reason, it leaves a link to the database as it is, and says why.
 *
 * <p>The member's own database has only what was committed, so a log that differs from it is not
 * its own. A drained one may end with entries of a deposed leader. If the log differs from those,
 * it takes their place.
 *
 * @param patience for all requests to the bucket together
 */
public record TopUpCommand(TopUpOrder order, Duration patience) {

  public static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The two files of a WAL that etcd allocates in a new directory. */
  private static final long WAL_BYTES = 128 << 20;

  /** A page of the database can be half empty. */
  private static final int GROWTH = 2;

  private static final int LONGEST_CAUSE = 500;

  public void run(PodFiles place) throws IOException {
    Path own = Path.of(order.database());
    Path whole = order.drained().map(Path::of).orElse(own);
    Replayed result;
    try {
      result = topUp(own, whole, place);
    } catch (IOException e) {
      result = nothing(Optional.of(e.toString()));
    }
    if (result.receivedAt().isEmpty()) {
      Files.deleteIfExists(place.snapshot());
      Files.createSymbolicLink(place.snapshot(), whole);
    }
    Optional<String> cause =
        result.stoppedBy().map(why -> Ascii.truncate(why, LONGEST_CAUSE, "..."));
    place.say(
        Json.write(
            new FetchResult(
                Optional.of(
                    new Replayed(
                        result.revision(), result.receivedAt(), cause, result.replacedFrom())))));
  }

  private Replayed topUp(Path own, Path whole, PodFiles place) throws IOException {
    long committed;
    try (BoltFile file = BoltFile.open(own)) {
      committed = new SnapshotData(file).revision();
    }
    LogCopy log =
        LogCopy.of(order, committed, place.scratch(), room(own, whole, place.scratch()), patience);
    CommonRevisions common = CommonRevisions.of(whole, log, committed);
    if (common.differsAt().equals(OptionalLong.of(committed))) {
      return nothing(Optional.of("log and member differ in revision " + committed));
    }
    if (common.differsAt().isEmpty() && common.lastOfLog() <= common.lastOfDatabase()) {
      return common.lastOfLog() == common.lastOfDatabase() && log.stoppedBy().isEmpty()
          ? new Replayed(common.lastOfLog(), Optional.empty(), Optional.empty())
          : nothing(log.stoppedBy());
    }
    Replayed added =
        Replay.onto(
            common.differsAt().isPresent() ? own : whole, log, any -> true, place.snapshot());
    return new Replayed(
        added.revision(), added.receivedAt(), added.stoppedBy(), common.differsAt());
  }

  /**
   * How much of the log fits. The node gets the segments, their changes and the result, in at most
   * half of its free space: if its disk fills up, it evicts pods. The member's volume gets the
   * result.
   */
  private static long room(Path own, Path whole, Path scratch) throws IOException {
    long database = Files.size(whole);
    return Math.min(
        (free(scratch) / 2 - database) / (GROWTH + 2), (free(own) - WAL_BYTES - database) / GROWTH);
  }

  private static long free(Path path) throws IOException {
    FileStore store = Files.getFileStore(path);
    return store.getTotalSpace() > 0 ? store.getUsableSpace() : Long.MAX_VALUE;
  }

  private static Replayed nothing(Optional<String> why) {
    return new Replayed(0, Optional.empty(), why);
  }
}
