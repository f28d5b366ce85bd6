package dev.requorum.programs.log;

import com.google.common.collect.Lists;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.packing.SnapshotFile;
import dev.requorum.programs.pod.BackupFailure;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The segments of one timeline in a bucket. Two pods may have stored the same revisions, and one
 * may have left a part of a file. Methods throw {@link BackupFailure} if the bucket fails, or the
 * next segment needs a key that is missing. A human can mend both.
 *
 * @param timeline its directory
 */
public record StoredLog(Bucket bucket, String timeline, AgeKeys keys) implements Segments {
  /** More than a day of segments at the default pace. */
  private static final int MOST_DELETIONS = 20_000;

  /**
   * Gets segments in their order. Each begins at or before the revision after the last one's end.
   */
  public interface Reader {
    /** Returns whether it wants the next one. */
    boolean accept(Segment segment) throws IOException;
  }

  public void add(Segment segment, SnapshotFormat format) throws IOException {
    var name =
        new SegmentName(
            timeline,
            segment.first(),
            segment.last().number(),
            segment.last().receivedAt(),
            format);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    segment.pack(new SnapshotFile(format, keys), file);
    bucket.put(name.path(), file.toByteArray());
  }

  @Override
  public Optional<String> readFrom(long revision, Reader reader) throws IOException {
    var guard =
        RefutedRevisions.after(revision, bucket, timeline).map(one -> one.new Guard(reader));
    return guard.isEmpty()
        ? readAllFrom(revision, reader)
        : readAllFrom(revision, guard.get()).or(guard.get()::stoppedBy);
  }

  private Optional<String> readAllFrom(long revision, Reader reader) throws IOException {
    long has = revision;
    boolean overlapped = false;
    Optional<Unreadable> damage = Optional.empty();
    for (String group : SegmentName.groupsFrom(timeline, revision, bucket.directories(timeline))) {
      for (SegmentName name : names(group)) {
        if (name.first() > has + 1) {
          return damage.map(Unreadable::why).or(missing(has + 1, name.first() - 1));
        }
        if (name.last() < has || (name.last() == has && overlapped)) {
          continue;
        }
        try {
          Segment segment = read(name);
          damage = Optional.empty();
          overlapped = true;
          has = name.last();
          if (!reader.accept(segment)) {
            return Optional.empty();
          }
        } catch (Unreadable e) {
          damage = name.last() > has ? Optional.of(e) : damage;
        }
      }
    }
    return damage.map(Unreadable::why);
  }

  /**
   * Deletes the oldest segments of these timelines, so that what is left has no gap. The next
   * backup deletes more.
   */
  public static void deleteBefore(Instant time, Bucket bucket, String timelines) {
    for (String timeline : bucket.directories(timelines)) {
      StoredLog log = new StoredLog(bucket, timeline, AgeKeys.none());
      int left = MOST_DELETIONS;
      for (String group : SegmentName.groupsFrom(timeline, 0, bucket.directories(timeline))) {
        List<SegmentName> all = log.names(group);
        List<SegmentName> old =
            all.stream().takeWhile(one -> one.until().isBefore(time)).limit(left).toList();
        old.forEach(one -> bucket.delete(one.path()));
        left -= old.size();
        if (old.size() < all.size()) {
          break;
        }
      }
    }
  }

  /** Whether the name of a segment has this revision or a later one. */
  public boolean reaches(long revision) {
    return SegmentName.groupsFrom(timeline, revision, bucket.directories(timeline)).stream()
        .anyMatch(group -> names(group).stream().anyMatch(name -> name.last() >= revision));
  }

  /** The segments that end at this time or later, in their order. */
  public List<SegmentName> since(Instant time) {
    List<SegmentName> found = new ArrayList<>();
    for (String group :
        Lists.reverse(SegmentName.groupsFrom(timeline, 0, bucket.directories(timeline)))) {
      List<SegmentName> all = names(group);
      List<SegmentName> late = all.stream().filter(one -> !one.until().isBefore(time)).toList();
      found.addAll(0, late);
      if (late.size() < all.size()) {
        break;
      }
    }
    return found;
  }

  public boolean exists() {
    return !bucket.directories(timeline).isEmpty();
  }

  static Supplier<Optional<String>> missing(long first, long last) {
    return () ->
        Optional.of("the revisions %d to %d are missing in the log".formatted(first, last));
  }

  private List<SegmentName> names(String group) {
    return bucket.list(group).stream()
        .flatMap(path -> SegmentName.of(path).stream())
        .sorted(Comparator.comparingLong(SegmentName::first))
        .toList();
  }

  private Segment read(SegmentName name) throws Unreadable {
    try (InputStream in =
        new SnapshotFile(name.format(), keys).unpacking(bucket.stream(name.path()))) {
      Segment segment = Segment.read(in);
      if (!segment.timeline().equals(timeline)
          || segment.first() != name.first()
          || segment.last().number() != name.last()) {
        throw new IOException("it has other revisions than its name says");
      }
      return segment;
    } catch (IOException e) {
      throw new Unreadable(name, e);
    } catch (BackupFailure e) {
      // Without its cause, or a rebuild would take the backup for missing.
      throw Bucket.isMissingFile(e) ? new BackupFailure(String.valueOf(e.getMessage())) : e;
    }
  }

  private static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1L;

    private final IOException failure;

    Unreadable(SegmentName name, IOException failure) {
      super(name.path());
      this.failure = failure;
    }

    String why() {
      if (failure instanceof AgeKeys.NoKey) {
        throw new BackupFailure(
            "no key opens a segment of the log. Add its key to the Secret in encryption.secretRef, or stop before it by moving away "
                + getMessage());
      }
      return "%s is damaged: %s"
          .formatted(
              getMessage(),
              failure instanceof EOFException ? "it ends too early" : failure.getMessage());
    }
  }
}
