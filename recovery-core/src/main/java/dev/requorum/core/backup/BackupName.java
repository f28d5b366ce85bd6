package dev.requorum.core.backup;

import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.SnapshotFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name of a backup in its bucket: {@code <namespace>/<cluster>/<uid>/<taken at>-<revision>}.
 * Two clusters never share a directory, not even if one follows the other under the same name.
 *
 * @param directory the cluster's, with a slash at the end
 */
public record BackupName(String directory, Instant takenAt, long revision) {

  public static final Comparator<BackupName> NEWEST_FIRST =
      Comparator.comparing(BackupName::takenAt).thenComparing(BackupName::revision).reversed();

  public static final String DESCRIPTION = ".json";
  private static final List<String> ENDINGS =
      Stream.concat(
              Stream.of(DESCRIPTION), SnapshotFormat.all().stream().map(SnapshotFormat::ending))
          .toList();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private static final Pattern FORM =
      Pattern.compile("(.*/)([0-9]{8}T[0-9]{6}Z)-([0-9]{1,18})(\\..*)");

  /** By the path of its snapshot or description; empty for any other file. */
  public static Optional<BackupName> of(String path) {
    Matcher parts = FORM.matcher(path);
    if (!parts.matches() || !ENDINGS.contains(parts.group(4))) {
      return Optional.empty();
    }
    try {
      Instant takenAt = TIME.parse(parts.group(2), Instant::from);
      return Optional.of(new BackupName(parts.group(1), takenAt, Long.parseLong(parts.group(3))));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** Of these backups, the one to begin with if nothing later than that time is wanted. */
  public static Optional<BackupName> newest(Collection<BackupName> backups, Instant latest) {
    return until(backups, latest).findFirst();
  }

  /**
   * The same, of those that have nothing after the moment. Only its description says when a backup
   * was complete, so these are read until one fits.
   */
  public static Optional<BackupDescription> newest(
      Collection<BackupName> backups,
      Instant latest,
      Moment upTo,
      Function<BackupName, BackupDescription> describe) {
    return until(backups, latest)
        .filter(name -> upTo.includes(name.revision, name.takenAt))
        .map(describe)
        .filter(one -> upTo.includes(one.revision(), one.savedBy().orElse(one.takenAt())))
        .findFirst();
  }

  private static Stream<BackupName> until(Collection<BackupName> backups, Instant latest) {
    return backups.stream().filter(one -> !one.takenAt.isAfter(latest)).sorted(NEWEST_FIRST);
  }

  /** The path of its snapshot in the default format. */
  public String snapshot() {
    return snapshot(SnapshotFormat.GZIP);
  }

  public String snapshot(SnapshotFormat format) {
    return endingIn(format.ending());
  }

  public String description() {
    return endingIn(DESCRIPTION);
  }

  /** The paths that its files can have, first that of the description. */
  List<String> possibleFiles() {
    return ENDINGS.stream().map(this::endingIn).toList();
  }

  private String endingIn(String ending) {
    return directory + TIME.format(takenAt) + "-" + revision + ending;
  }

  /** Its description, and its snapshot in the default format. */
  public List<String> files() {
    return List.of(description(), snapshot());
  }
}
