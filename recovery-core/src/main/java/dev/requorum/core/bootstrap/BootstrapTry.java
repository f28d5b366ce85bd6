package dev.requorum.core.bootstrap;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One try to restore the data of {@code spec.bootstrap} on a claim. It has its own directory.
 *
 * <p>The claim names the only try whose data may be used, and naming the next one gives up all
 * before it. So a pod that removes only those cannot harm data in use, however late it starts.
 *
 * @param series what the directories of these tries, and no others, begin with
 * @param number 1 for the first try
 */
public record BootstrapTry(String series, int number) {

  private static final Pattern DIRECTORY = Pattern.compile("([a-z0-9-]+)-([1-9][0-9]{0,8})");

  /** The try that has this directory; empty if none can have it. */
  public static Optional<BootstrapTry> of(String directory) {
    Matcher parts = DIRECTORY.matcher(directory);
    return parts.matches()
        ? Optional.of(new BootstrapTry(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  public String directory() {
    return series + "-" + number;
  }

  public BootstrapTry next() {
    return new BootstrapTry(series, number + 1);
  }

  /** Whether the directory is that of a try which was given up when this one began. */
  public boolean mayRemove(String directory) {
    return of(directory)
        .filter(other -> other.series.equals(series) && other.number < number)
        .isPresent();
  }
}
