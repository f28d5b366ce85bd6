package dev.requorum.core.backup;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private static final Pattern FORM =
      Pattern.compile("(.*/)([0-9]{8}T[0-9]{6}Z)-([0-9]{1,18})(\\.db\\.gz|\\.json)");

  /** By the path of its snapshot or description; empty for any other file. */
  public static Optional<BackupName> of(String path) {
    Matcher parts = FORM.matcher(path);
    if (!parts.matches()) {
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
    return backups.stream().filter(one -> !one.takenAt.isAfter(latest)).min(NEWEST_FIRST);
  }

  public String snapshot() {
    return directory + TIME.format(takenAt) + "-" + revision + ".db.gz";
  }

  public String description() {
    return directory + TIME.format(takenAt) + "-" + revision + DESCRIPTION;
  }

  /** Its description, and its snapshot. */
  public List<String> files() {
    return List.of(description(), snapshot());
  }
}
