package dev.requorum.resources.validation;

import com.google.common.collect.Comparators;
import com.google.common.collect.Range;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses times and durations. Any other text gives an empty result. */
public final class Times {

  private static final Pattern FORM = Pattern.compile("([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?");

  private static final Pattern WITH_DAYS =
      Pattern.compile("(?:([0-9]{1,4})d)?((?:[0-9]{1,5}h)?(?:[0-9]{1,6}m)?(?:[0-9]{1,8}s)?)");

  private Times() {}

  /** A time such as {@code 2026-01-31T12:00:00Z}, or any other {@link TypedTime}. */
  public static Optional<Instant> instant(@Nullable String text) {
    return Optional.ofNullable(text).flatMap(TypedTime::parse);
  }

  /** Whole hours, minutes and seconds, such as {@code 1h30m}. */
  public static Optional<Duration> duration(String text) {
    return FORM.matcher(text).matches() ? withDays(text) : Optional.empty();
  }

  /** The same, also with whole days, such as {@code 30d}. */
  static Optional<Duration> withDays(String text) {
    Matcher parts = WITH_DAYS.matcher(text);
    if (text.isEmpty() || !parts.matches()) {
      return Optional.empty();
    }
    Duration time = Duration.parse("PT" + (parts.group(2).isEmpty() ? "0s" : parts.group(2)));
    return Optional.of(time.plusDays(parts.group(1) == null ? 0 : Long.parseLong(parts.group(1))));
  }

  static Range<Duration> range(String least, String most) {
    return Range.closed(withDays(least).orElseThrow(), withDays(most).orElseThrow());
  }

  static Duration nearest(Duration asked, Range<Duration> range) {
    return Comparators.min(Comparators.max(asked, range.lowerEndpoint()), range.upperEndpoint());
  }

  /** Formats a duration, without fractions of a second. */
  static String format(Duration duration) {
    String iso = Duration.ofSeconds(duration.toSeconds()).toString();
    return iso.substring("PT".length()).toLowerCase(Locale.ROOT);
  }
}
