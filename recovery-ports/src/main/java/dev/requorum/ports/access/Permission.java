package dev.requorum.ports.access;

import dev.requorum.ports.Worded;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * What a role may do with a range of keys. Keys are bytes, written in hexadecimal.
 *
 * @param end the first key after the range; {@code 00} if it has no end, and empty text for one key
 */
public record Permission(String start, String end, Kind kind) {

  public enum Kind implements Worded {
    READ,
    WRITE,
    READ_WRITE;

    /** What both allow together. */
    public Kind and(Kind other) {
      return this == other ? this : READ_WRITE;
    }
  }

  /** For all keys that begin with this text in UTF-8. */
  public static Permission ofPrefix(String prefix, Kind kind) {
    if (prefix.isEmpty()) {
      return new Permission("00", "00", kind);
    }
    byte[] start = prefix.getBytes(StandardCharsets.UTF_8);
    byte[] end = start.clone();
    end[end.length - 1]++; // no byte of UTF-8 is 0xff
    return new Permission(HexFormat.of().formatHex(start), HexFormat.of().formatHex(end), kind);
  }
}
