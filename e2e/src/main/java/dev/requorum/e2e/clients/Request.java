package dev.requorum.e2e.clients;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a client asks of one key.
 *
 * @param value what it writes, and no other request does; empty for a read
 * @param expected the revision at which the key must have been written last, or else it is read
 *     instead; 0 if there must be no such key, empty if that does not matter
 */
public record Request(String key, Optional<String> value, OptionalLong expected) {

  static Request get(String key) {
    return new Request(key, Optional.empty(), OptionalLong.empty());
  }

  static Request put(String key, String value) {
    return new Request(key, Optional.of(value), OptionalLong.empty());
  }

  static Request swap(String key, long expected, String value) {
    return new Request(key, Optional.of(value), OptionalLong.of(expected));
  }

  @Override
  public String toString() {
    String condition = expected.isPresent() ? " if at revision " + expected.getAsLong() : "";
    return value.map(v -> "put %s = %s%s".formatted(key, v, condition)).orElse("get " + key);
  }
}
