package dev.requorum.core.backup;

import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.ports.task.TimelineStart;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which files a pod deletes after it has stored a backup. All backups of the last day stay,
 * then the newest of each day until they are too old. The newest three always stay.
 *
 * <p>A pod that the operator gave up may get here at any later time. So it touches only what is
 * older than its own backup, and judges as if later ones did not exist.
 *
 * @param period how long backups are kept
 */
public record Retention(Duration period) {

  static final int ALWAYS_KEPT = 3;

  /**
   * Returns the files of the same cluster that are too old, or lack their other half. They are to
   * be deleted in this order: the description goes first, so nothing half-deleted counts.
   *
   * @param stored the backup that the pod has just stored
   */
  public List<String> expired(Collection<String> files, BackupName stored) {
    return expired(files, stored, List.of());
  }

  /**
   * The same for a cluster with a log. The backup that a timeline is linked to, and its first own
   * one, stay for the whole period.
   */
  public List<String> expired(
      Collection<String> files, BackupName stored, List<TimelineStart> starts) {
    Set<String> present = Set.copyOf(files);
    Instant now = stored.takenAt();
    List<BackupName> names =
        present.stream()
            .flatMap(path -> BackupName.of(path).stream())
            .filter(
                one -> one.directory().equals(stored.directory()) && !one.takenAt().isAfter(now))
            .distinct()
            .sorted(BackupName.NEWEST_FIRST)
            .toList();
    List<BackupName> whole =
        names.stream()
            .filter(one -> present.contains(one.description()))
            .filter(
                one -> SnapshotFormat.all().stream().map(one::snapshot).anyMatch(present::contains))
            .toList();
    Set<BackupName> kept = kept(whole, now);
    starts.stream()
        .flatMap(start -> neededBy(start, whole))
        .filter(one -> one.takenAt().plus(period).isAfter(now))
        .forEach(kept::add);
    return names.stream()
        .filter(one -> one.takenAt().isBefore(now) && !kept.contains(one))
        .flatMap(one -> one.possibleFiles().stream())
        .filter(present::contains)
        .toList();
  }

  /**
   * Segments that end before this time continue no backup that is left. The margin is for the
   * clocks of operator and pod.
   *
   * @param files those that are left of the same cluster
   */
  public static Optional<Instant> logNeededFrom(Collection<String> files) {
    return files.stream()
        .flatMap(path -> BackupName.of(path).stream())
        .map(BackupName::takenAt)
        .min(Comparator.naturalOrder())
        .map(oldest -> oldest.minus(Duration.ofHours(1)));
  }

  private static Stream<BackupName> neededBy(TimelineStart start, List<BackupName> backups) {
    return Stream.concat(
        start.link().flatMap(link -> BackupName.of(link.backup())).stream(),
        backups.stream()
            .filter(one -> !one.takenAt().isBefore(start.at()))
            .max(BackupName.NEWEST_FIRST)
            .stream());
  }

  Set<BackupName> kept(List<BackupName> newestFirst, Instant now) {
    Set<BackupName> kept = new HashSet<>();
    Set<Instant> days = new HashSet<>();
    for (BackupName one : newestFirst) {
      Duration age = Duration.between(one.takenAt(), now);
      boolean wanted = days.add(one.takenAt().truncatedTo(ChronoUnit.DAYS)) || age.toDays() < 1;
      if (kept.size() < ALWAYS_KEPT || (wanted && age.compareTo(period) < 0)) {
        kept.add(one);
      }
    }
    return kept;
  }
}
