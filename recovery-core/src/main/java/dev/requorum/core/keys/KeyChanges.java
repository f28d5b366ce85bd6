package dev.requorum.core.keys;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes of keys in one revision, or in several.
 *
 * @param at when the log got the first of them
 * @param common the beginning that all their keys share, with one character for each byte
 * @param oneKey whether that is the only key
 */
public record KeyChanges(
    Instant at,
    long first,
    long last,
    long created,
    long updated,
    long deleted,
    String common,
    boolean oneKey) {
  private static final int LONGEST_NAME = 1024;

  /**
   * @param version etcd's: 1 if the key was created, and 0 if it was deleted
   */
  public static KeyChanges of(Instant at, long revision, String key, long version) {
    return new KeyChanges(
        at,
        revision,
        revision,
        version == 1 ? 1 : 0,
        version > 1 ? 1 : 0,
        version == 0 ? 1 : 0,
        key,
        true);
  }

  public KeyChanges and(KeyChanges later) {
    int shared = 0;
    while (shared < Math.min(common.length(), later.common.length())
        && common.charAt(shared) == later.common.charAt(shared)) {
      shared++;
    }
    return new KeyChanges(
        at,
        first,
        later.last,
        created + later.created,
        updated + later.updated,
        deleted + later.deleted,
        common.substring(0, shared),
        oneKey && later.oneKey && common.equals(later.common));
  }

  public long count() {
    return created + updated + deleted;
  }

  /** The key, or what all share up to its last slash, if it has one. */
  String place() {
    int slash = common.lastIndexOf('/');
    return oneKey || slash < 0 ? common : common.substring(0, slash + 1);
  }

  /** Such as {@code deleted 31,204 keys in /shop/orders/}, in printable ASCII. */
  public String inWords() {
    String what =
        Stream.of(
                Map.entry("deleted", deleted),
                Map.entry("created", created),
                Map.entry("updated", updated))
            .filter(one -> one.getValue() > 0)
            .map(
                one ->
                    count() == 1
                        ? one.getKey()
                        : String.format(Locale.ROOT, "%s %,d", one.getKey(), one.getValue()))
            .collect(Collectors.joining(", "));
    if (oneKey) {
      return what + (count() == 1 ? " " : " times: ") + escaped(place());
    }
    return what + " keys in " + escaped(place());
  }

  private static String escaped(String name) {
    return name.chars()
        .limit(LONGEST_NAME)
        .mapToObj(
            one ->
                one > ' ' && one <= '~' && one != '\\'
                    ? Character.toString(one)
                    : "\\x%02x".formatted(one))
        .collect(Collectors.joining("", "", name.length() > LONGEST_NAME ? " ..." : ""));
  }
}
