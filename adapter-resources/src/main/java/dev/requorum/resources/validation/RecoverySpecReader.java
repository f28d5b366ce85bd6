package dev.requorum.resources.validation;

import static dev.requorum.resources.api.RecoverySpec.LARGEST_BUMP;
import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Comparators;
import com.google.common.collect.Range;
import com.google.common.primitives.Longs;
import dev.requorum.core.AttemptLimits;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.RecoveryWish.Mode;
import dev.requorum.ports.Worded;
import dev.requorum.ports.record.Strategy;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.RecoverySpec;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code spec.recovery}, even if a part of it is refused. A number or duration out of range
 * counts as the nearest valid one, a field that cannot be parsed as its default, and an unknown
 * mode as Approve. So a mistake neither switches a recovery off nor makes it bolder.
 */
final class RecoverySpecReader {

  /** Far above the sessions of known clients, and far below the hour of Kubernetes' Events. */
  private static final Duration LONGEST_SESSION = Duration.ofMinutes(10);

  private final EtcdCluster cluster;
  private final RecoverySpec given;
  private final Objections objections;

  RecoverySpecReader(EtcdCluster cluster, Objections objections) {
    this.cluster = cluster;
    this.given = requireNonNullElse(cluster.getSpec().recovery, new RecoverySpec());
    this.objections = objections;
  }

  RecoveryPolicy policy(RecoveryPolicy defaults) {
    Duration grace =
        duration("gracePeriod", given.gracePeriod, "1s", "24h", defaults.gracePeriod());
    AttemptLimits limits = defaults.attempts();
    long most = number("maxAttempts", given.maxAttempts, AttemptLimits.MOST, limits.maxAttempts());
    Duration window = duration("attemptWindow", given.attemptWindow, "1m", "168h", limits.window());
    Duration coolDown = duration("coolDown", given.coolDown, "1s", "24h", limits.coolDown());
    Duration downGrace = downGrace(grace, defaults.downGracePeriod());
    long bump = number("revisionBump", given.revisionBump, LARGEST_BUMP, defaults.revisionBump());
    return defaults
        .withWindows(grace, downGrace)
        .withLimits(new AttemptLimits((int) most, window, coolDown), bump);
  }

  RecoveryWish wish() {
    return new RecoveryWish(
        word("mode", given.mode, Mode.class, "Automatic, Approve or Never")
            .orElse(given.mode == null ? Mode.AUTOMATIC : Mode.APPROVE),
        word("strategy", given.strategy, Strategy.class, "Restore or ForceNewCluster"),
        cluster.annotation(EtcdCluster.APPROVE_RECOVERY),
        Optional.ofNullable(given.maxBackupAge)
            .flatMap(
                age -> objections.duration("spec.recovery.maxBackupAge", age, "1m", "365d", "2h"))
            .or(() -> BackupAsked.by(cluster).map(backup -> backup.every().multipliedBy(2)))
            .orElse(RecoveryWish.defaults().maxBackupAge()),
        survivor(),
        Optional.of(duration("endLeasesUpTo", given.endLeasesUpTo, "0s", "24h", LONGEST_SESSION))
            .filter(ttl -> !ttl.isZero()));
  }

  private Optional<Integer> survivor() {
    Optional<String> text = cluster.annotation(RecoveryWish.CHOSEN_BY);
    Optional<Integer> ordinal =
        text.filter(given -> given.matches("[0-9]{1,4}")).map(Integer::valueOf);
    objections.require(
        text.isEmpty() || ordinal.isPresent(),
        "the annotation %s must be the ordinal of a member, such as 0, not \"%s\""
            .formatted(RecoveryWish.CHOSEN_BY, text.orElse("")));
    return ordinal;
  }

  /** The default grows with a longer grace period. A shorter value in the manifest is refused. */
  private Duration downGrace(Duration grace, Duration otherwise) {
    Duration asked = duration("downGracePeriod", given.downGracePeriod, "1s", "24h", otherwise);
    objections.require(
        asked.compareTo(grace) >= 0 || asked.equals(otherwise),
        "spec.recovery.downGracePeriod must not be shorter than spec.recovery.gracePeriod: %s < %s"
            .formatted(Times.format(asked), Times.format(grace)));
    return Comparators.max(asked, grace);
  }

  private Duration duration(
      String field, @Nullable String text, String least, String most, Duration otherwise) {
    if (text == null) {
      return otherwise;
    }
    Duration asked = Times.duration(text).orElse(null);
    if (asked == null) {
      refuse(field, "a duration such as 90s or 1h30m", '"' + text + '"');
      return otherwise;
    }
    Range<Duration> range = Times.range(least, most);
    if (!range.contains(asked)) {
      refuse(field, "from %s to %s".formatted(least, most), text);
    }
    return Times.nearest(asked, range);
  }

  private long number(String field, @Nullable Number asked, long most, long otherwise) {
    if (asked == null) {
      return otherwise;
    }
    long nearest = Longs.constrainToRange(asked.longValue(), 1, most);
    if (nearest != asked.longValue()) {
      refuse(field, "from 1 to " + most, asked);
    }
    return nearest;
  }

  private <E extends Enum<E> & Worded> Optional<E> word(
      String field, @Nullable String text, Class<E> kind, String valid) {
    try {
      return Optional.ofNullable(text).map(word -> Worded.of(kind, word));
    } catch (IllegalArgumentException e) {
      refuse(field, valid, '"' + text + '"');
      return Optional.empty();
    }
  }

  private void refuse(String field, String valid, Object value) {
    objections.add("spec.recovery.%s must be %s, not %s".formatted(field, valid, value));
  }
}
