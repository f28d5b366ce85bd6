package dev.requorum.programs.log;

import dev.requorum.jetcd.Revision;
import dev.requorum.programs.bucket.Bucket;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Revisions of a log that gave other data than a backup has. A file {@code
 * <timeline>/refuted/<first>-<last>} says so, because the status may be lost when the log is
 * needed.
 */
public record RefutedRevisions(long first, long last) {
  private static final String DIRECTORY = "refuted/";
  private static final Pattern NAME = Pattern.compile(".*/([0-9]{1,18})-([0-9]{1,18})");

  /** The first ones that a replay after this revision would meet. */
  static Optional<RefutedRevisions> after(long revision, Bucket bucket, String timeline) {
    return bucket.list(timeline + DIRECTORY).stream()
        .map(NAME::matcher)
        .filter(Matcher::matches)
        .map(
            name ->
                new RefutedRevisions(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
        .filter(one -> one.last > revision)
        .min(Comparator.comparingLong(RefutedRevisions::first));
  }

  public void store(Bucket bucket, String timeline) {
    bucket.write(timeline + DIRECTORY + first + "-" + last, why() + "\n");
  }

  public String why() {
    return "the revisions %d to %d of the log give other data than the backup after them has"
        .formatted(first, last);
  }

  /** Passes on what is before them. */
  final class Guard implements StoredLog.Reader {
    private final StoredLog.Reader reader;
    private boolean met;

    Guard(StoredLog.Reader reader) {
      this.reader = reader;
    }

    @Override
    public boolean accept(Segment segment) throws IOException {
      if (segment.last().number() < first) {
        return reader.accept(segment);
      }
      List<Revision> before =
          segment.revisions().stream().takeWhile(one -> one.number() < first).toList();
      met =
          before.isEmpty()
              || reader.accept(new Segment(segment.timeline(), segment.leases(), before));
      return false;
    }

    /** Empty unless the reader wanted one of them. */
    Optional<String> stoppedBy() {
      return met ? Optional.of(why()) : Optional.empty();
    }
  }
}
