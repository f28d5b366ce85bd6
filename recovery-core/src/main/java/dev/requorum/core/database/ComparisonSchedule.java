package dev.requorum.core.database;

import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says when the voters are to be compared, for {@link dev.requorum.ports.ClusterGoal#compareAfter}.
 */
public final class ComparisonSchedule {
  private static final Duration DAY = Duration.ofDays(1);

  /**
   * A later start would compare all clusters at once, when an operator is upgraded or comes back.
   */
  private static final Duration TO_BEGIN = Duration.ofHours(1);

  private ComparisonSchedule() {}

  /**
   * After a backup that found differences, and else each day at the time of the cluster's creation,
   * unless a backup of the last day has compared all voters.
   */
  public static Optional<Instant> due(Instant created, BackupRecord backups, Instant now) {
    Optional<StoredBackup> newest =
        backups.newest().filter(one -> one.backup().takenAt().plus(DAY).isAfter(now));
    if (newest.filter(one -> one.comparison().equals(StoredBackup.Comparison.AGREED)).isPresent()) {
      return Optional.empty();
    }
    long days = Duration.between(created, now).toDays();
    Optional<Instant> daily =
        Optional.of(created.plus(DAY.multipliedBy(days)))
            .filter(time -> days > 0 && time.plus(TO_BEGIN).isAfter(now));
    Optional<Instant> doubt =
        newest
            .filter(
                one ->
                    one.comparison().mayBeWrong() || !one.comparison().corruptMembers().isEmpty())
            .map(one -> one.backup().takenAt());
    return Stream.concat(daily.stream(), doubt.stream()).max(Comparator.naturalOrder());
  }
}
