package dev.requorum.resources.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;

/**
 * A hash that tells whether something has changed. It is stored in objects, so it must stay as it
 * is.
 */
public final class ShortHash {
  private static final int DIGITS = 16;

  private ShortHash() {}

  public static String of(String text) {
    return Hashing.sha256().hashString(text, UTF_8).toString().substring(0, DIGITS);
  }
}
