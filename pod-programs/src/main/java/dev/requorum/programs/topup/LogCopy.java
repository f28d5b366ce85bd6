package dev.requorum.programs.topup;

import dev.requorum.ports.task.TopUpOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.log.Segment;
import dev.requorum.programs.log.Segments;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.LimitedTask;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The segments from one revision on, as far as they could be copied from the bucket into a
 * directory in time. Reading them again depends on no bucket.
 *
 * @param stoppedBy why the log has more; empty if this is its end
 */
record LogCopy(List<Path> files, Optional<String> stoppedBy) implements Segments {

  /** Long enough for the retries of one request. */
  private static final Duration REQUEST = Duration.ofSeconds(20);

  /**
   * Returns within the patience, whatever the bucket does.
   *
   * @param room the most that the segments may weigh
   */
  static LogCopy of(TopUpOrder order, long from, Path directory, long room, Duration patience) {
    Queue<Path> files = new ConcurrentLinkedQueue<>();
    Optional<String> stoppedBy;
    try {
      stoppedBy =
          LimitedTask.run("log", patience, () -> download(order, from, directory, room, files));
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      stoppedBy = Optional.of(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BackupFailure("interrupted", e);
    } catch (TimeoutException e) {

      stoppedBy =
          Optional.of(
              "the %s did not give the whole log within %d s"
                  .formatted(order.destination().name(), patience.toSeconds()));
    }
    return new LogCopy(List.copyOf(files), stoppedBy);
  }

  private static Optional<String> download(
      TopUpOrder order, long from, Path directory, long room, Queue<Path> files)
      throws IOException {
    try (Bucket bucket = new Bucket(order.destination(), REQUEST)) {
      AtomicLong left = new AtomicLong(room);
      return new StoredLog(bucket, order.timeline(), AgeKeys.all(order.keys()))
          .readFrom(
              from,
              segment -> {
                if (left.addAndGet(-segment.revisions().stream().mapToLong(Segment::weight).sum())
                    < 0) {
                  throw new IOException(
                      "the node or the member's volume has no room for revision "
                          + segment.first());
                }
                Path file = Files.createTempFile(directory, "segment", "");
                try (OutputStream out = Files.newOutputStream(file)) {
                  segment.writeTo(out);
                }
                return files.add(file);
              });
    }
  }

  /** It may begin with earlier segments. */
  @Override
  public Optional<String> readFrom(long revision, StoredLog.Reader reader) throws IOException {
    for (Path file : files) {
      try (InputStream in = Files.newInputStream(file)) {
        if (!reader.accept(Segment.read(in))) {
          return Optional.empty();
        }
      }
    }
    return stoppedBy;
  }
}
