package dev.requorum.core.backup;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.task.SnapshotFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a segment of a log in its bucket: {@code
 * <timeline>/<group>/<first>-<last>-<until>.log.gz}. A group has the segments that begin within
 * 10,000 revisions, so that a restore lists only those that it needs.
 *
 * @param timeline its directory, with a slash at the end
 * @param until when its last revision was received. It keeps apart what two pods store of the same
 *     revisions
 */
public record SegmentName(
    String timeline, long first, long last, Instant until, SnapshotFormat format) {
  private static final long GROUP = 10_000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern FORM =
      Pattern.compile("(.*/)[0-9]{14}/([0-9]{1,18})-([0-9]{1,18})-([0-9T.]{19}Z)[.]log([.].*)");

  /**
   * The directory of a timeline. It lies beside that of the snapshots, whose lists it would flood.
   * No cluster has a dot in its name.
   *
   * @param directory the data directory of the members, which each rebuild changes; empty before
   *     the first one
   */
  public static String timeline(ClusterRef cluster, String uid, Optional<String> directory) {
    return timelines(cluster, uid) + LogRecord.Chain.nameOf(directory);
  }

  /** The directory with all timelines of a cluster. */
  public static String timelines(ClusterRef cluster, String uid) {
    return "%s/%s.log/%s/".formatted(cluster.namespace(), cluster.name(), uid);
  }

  /** The same for the cluster of the backup in this file. */
  public static String timelinesBeside(String backup) {
    return backup.replaceFirst("/([^/]+)/[^/]+$", ".log/$1/");
  }

  /** Empty for any other file. */
  public static Optional<SegmentName> of(String path) {
    Matcher parts = FORM.matcher(path);
    try {
      return parts.matches()
          ? SnapshotFormat.of(".db" + parts.group(5))
              .map(
                  format ->
                      new SegmentName(
                          parts.group(1),
                          Long.parseLong(parts.group(2)),
                          Long.parseLong(parts.group(3)),
                          TIME.parse(parts.group(4), Instant::from),
                          format))
              .filter(name -> name.path().equals(path))
          : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /**
   * Of the directories of a timeline, those that may have this revision or a later one, in their
   * order.
   */
  public static List<String> groupsFrom(
      String timeline, long revision, Collection<String> directories) {
    List<String> groups =
        directories.stream()
            .filter(one -> one.matches(Pattern.quote(timeline) + "[0-9]{14}/"))
            .sorted()
            .toList();
    // A segment of the group before may reach into that of the revision.
    long before =
        groups.stream().filter(one -> one.compareTo(group(timeline, revision)) < 0).count();
    return groups.subList((int) Math.max(0, before - 1), groups.size());
  }

  public String path() {
    return "%s%d-%d-%s.log%s"
        .formatted(
            group(timeline, first),
            first,
            last,
            TIME.format(until),
            format.ending().substring(".db".length()));
  }

  private static String group(String timeline, long revision) {
    return String.format(Locale.ROOT, "%s%014d/", timeline, revision / GROUP);
  }
}
