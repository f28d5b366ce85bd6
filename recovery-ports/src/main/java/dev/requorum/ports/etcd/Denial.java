package dev.requorum.ports.etcd;

import java.util.List;
import java.util.Optional;

/**
 * Recognizes the errors with which etcd's authentication refuses a caller. Their codes differ
 * between versions.
 */
public final class Denial {

  private static final List<String> WORDS =
      List.of(
          "permission denied",
          "user name is empty",
          "user name not found",
          "invalid auth token",
          "authentication failed, invalid user ID or password");

  private Denial() {}

  /** Returns etcd's words at the end of this error; empty if it has another cause. */
  public static Optional<String> in(String error) {
    return WORDS.stream().filter(error::endsWith).findFirst();
  }
}
