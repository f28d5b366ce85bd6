package dev.requorum.ports;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * A message that is published once.
 *
 * @param key identifies it, and must not change if it is announced again: lower-case letters,
 *     digits and dashes
 * @param warning whether it is a Warning rather than Normal
 * @param at when it happened, according to the recovery record
 */
public record Announcement(String key, boolean warning, Reason reason, String message, Instant at) {

  private static final Pattern KEY = Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?");

  public Announcement {
    if (!KEY.matcher(key).matches()) {
      throw new IllegalArgumentException(
          "key must be lower-case letters, digits and dashes: " + key);
    }
  }
}
