package dev.requorum.ports.task;

import java.util.Optional;

/** How much the claim holds that a snapshot is restored on. */
public record ClaimRoom(String claim, long bytes) {

  private static final long MEBIBYTE = 1 << 20;

  /**
   * Returns why a file does not fit; empty if it does.
   *
   * @param needed what it is known to unpack to so far
   */
  public Optional<String> refusal(String file, long needed) {
    String why = "%s unpacks to %dMi or more, but claim %s holds %dMi";
    return needed > bytes
        ? Optional.of(
            why.formatted(file, (needed + MEBIBYTE - 1) / MEBIBYTE, claim, bytes / MEBIBYTE))
        : Optional.empty();
  }
}
