package dev.requorum.operator.spec;

import com.google.common.collect.Range;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as Kubernetes writes them: {@code 90s}, {@code 1h30m}. */
public final class GoDuration {

  private static final Pattern FORM = Pattern.compile("([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?");

  private static final Pattern WITH_DAYS =
      Pattern.compile("(?:([0-9]{1,4})d)?((?:[0-9]{1,5}h)?(?:[0-9]{1,6}m)?(?:[0-9]{1,8}s)?)");

  private GoDuration() {}

  /** Parses whole hours, minutes and seconds; empty if the text is something else. */
  public static Optional<Duration> parse(String text) {
    return FORM.matcher(text).matches() ? parseWithDays(text) : Optional.empty();
  }

  /** The same, also with whole days, such as {@code 30d}. */
  public static Optional<Duration> parseWithDays(String text) {
    Matcher parts = WITH_DAYS.matcher(text);
    if (text.isEmpty() || !parts.matches()) {
      return Optional.empty();
    }
    Duration time =
        parts.group(2).isEmpty() ? Duration.ZERO : Duration.parse("PT" + parts.group(2));
    return Optional.of(
        parts.group(1) == null ? time : time.plusDays(Long.parseLong(parts.group(1))));
  }

  static Range<Duration> range(String least, String most) {
    return Range.closed(parseWithDays(least).orElseThrow(), parseWithDays(most).orElseThrow());
  }

  /** Formats a duration, without fractions of a second. */
  public static String format(Duration duration) {
    String iso = Duration.ofSeconds(duration.toSeconds()).toString();
    return iso.substring("PT".length()).toLowerCase(Locale.ROOT);
  }
}
