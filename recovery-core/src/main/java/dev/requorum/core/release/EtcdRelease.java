package dev.requorum.core.release;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release of etcd. A version with a suffix precedes the final release, and may lack its changes.
 *
 * @param suffix what follows the numbers, such as {@code -rc.1}; may be empty
 */
public record EtcdRelease(int major, int minor, int patch, String suffix)
    implements Comparable<EtcdRelease> {

  private static final Pattern FORM =
      Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})(-[^+]*)?(\\+.*)?");

  private static final Comparator<EtcdRelease> ORDER =
      Comparator.comparingInt(EtcdRelease::major)
          .thenComparingInt(EtcdRelease::minor)
          .thenComparingInt(EtcdRelease::patch)
          .thenComparing(release -> release.suffix.isEmpty());

  /** Parses a version; empty if it is not a release, such as {@code latest}. */
  public static Optional<EtcdRelease> parse(String text) {
    Matcher matcher = FORM.matcher(text);
    return matcher.matches()
        ? Optional.of(
            new EtcdRelease(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3)),
                Optional.ofNullable(matcher.group(4)).orElse("")))
        : Optional.empty();
  }

  public boolean atLeast(int otherMajor, int otherMinor, int otherPatch) {
    return compareTo(new EtcdRelease(otherMajor, otherMinor, otherPatch, "")) >= 0;
  }

  public boolean isOf(int otherMajor, int otherMinor) {
    return major == otherMajor && minor == otherMinor;
  }

  /** Whether it is of this minor version, and older than this patch release. */
  public boolean before(int otherMajor, int otherMinor, int otherPatch) {
    return isOf(otherMajor, otherMinor) && !atLeast(otherMajor, otherMinor, otherPatch);
  }

  @Override
  public int compareTo(EtcdRelease other) {
    return ORDER.compare(this, other);
  }

  /** Without a leading v. */
  @Override
  public String toString() {
    return major + "." + minor + "." + patch + suffix;
  }
}
