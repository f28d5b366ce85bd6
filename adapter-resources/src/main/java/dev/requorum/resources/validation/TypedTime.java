package dev.requorum.resources.validation;

import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.ImmutableListMultimap;
import dev.requorum.resources.api.TimeForms;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a time in one of the {@link TimeForms}. Like {@code date}, it ignores the weekday. */
final class TypedTime {
  private static final Pattern ACCEPTED = Pattern.compile(TimeForms.PATTERN);

  /**
   * What follows the clock is the zone. Go prints an offset, and then a name that is not needed.
   */
  private static final Pattern PARTS =
      Pattern.compile(
          "(?:(?<date>[-+0-9]{10,})[T ]|(?<words>[^:]*) )(?<hour>[0-9]+)(?<minute>:[0-9]+)?"
              + "(?<second>:[0-9.,]+)?(?: (?<half>[AP])M)? ?(?<zone>[^ ]+)(?<rest>.*)");

  private static final DateTimeFormatter DATE_IN_WORDS =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .appendPattern("[MMM d][d MMM] uuuu")
          .toFormatter(Locale.US)
          .withResolverStyle(ResolverStyle.STRICT);

  /** The names that have only one offset in the time zone database. */
  private static final ImmutableListMultimap<String, String> OFFSETS =
      ImmutableListMultimap.<String, String>builder()
          .putAll("-11", "SST")
          .putAll("-10", "HST")
          .putAll("-09", "AKST", "HDT")
          .putAll("-08", "AKDT")
          .putAll("-07", "MST", "PDT")
          .putAll("-06", "MDT")
          .putAll("-05", "EST")
          .putAll("-04", "AST", "EDT")
          .putAll("-03:30", "NST")
          .putAll("-03", "ADT")
          .putAll("-02:30", "NDT")
          .putAll("+00", "Z", "UTC", "GMT", "WET")
          .putAll("+01", "BST", "CET", "WAT", "WEST")
          .putAll("+02", "CAT", "CEST", "EET", "SAST")
          .putAll("+03", "EAT", "EEST", "IDT", "MSK")
          .putAll("+05", "PKT")
          .putAll("+07", "WIB")
          .putAll("+08", "AWST", "HKT", "WITA")
          .putAll("+09", "JST", "KST", "WIT")
          .putAll("+09:30", "ACST")
          .putAll("+10", "AEST", "CHST")
          .putAll("+10:30", "ACDT")
          .putAll("+11", "AEDT")
          .putAll("+12", "NZST")
          .putAll("+13", "NZDT")
          .build()
          .inverse();

  private TypedTime() {}

  /** Empty for any other text, and for a time that does not exist. */
  static Optional<Instant> parse(String text) {
    Matcher parts = PARTS.matcher(text.toUpperCase(Locale.ROOT).replaceAll(" +", " "));
    if (!ACCEPTED.matcher(text).matches() || !parts.matches()) {
      return Optional.empty();
    }
    String zone = parts.group("zone");
    try {
      ZoneOffset offset = ZoneOffset.of(OFFSETS.get(zone).stream().findFirst().orElse(zone));
      return Optional.of(Instant.parse(date(parts) + "T" + clock(parts) + offset));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static String date(Matcher parts) {
    if (parts.group("date") != null) {
      return parts.group("date");
    }
    String day = parts.group("words").replaceFirst("^(MON|TUE|WED|THU|FRI|SAT|SUN),? ", "");
    return LocalDate.parse(day + parts.group("rest"), DATE_IN_WORDS).toString();
  }

  private static String clock(Matcher parts) {
    int hour = Integer.parseInt(parts.group("hour"));
    if (parts.group("half") != null) {
      hour = hour % 12 + (parts.group("half").equals("P") ? 12 : 0);
    }
    return String.format(
        Locale.ROOT,
        "%02d%s%s",
        hour,
        requireNonNullElse(parts.group("minute"), ":00"),
        requireNonNullElse(parts.group("second"), ":00").replace(',', '.'));
  }
}
