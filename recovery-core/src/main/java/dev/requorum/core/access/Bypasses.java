package dev.requorum.core.access;

import dev.requorum.core.release.EtcdRelease;
import java.util.List;
import java.util.Optional;

/**
 * Knows the releases of etcd in which users can get around their roles. Its changelog names three
 * groups of fixes: calls without a check and nested transactions (3.5.28, 3.6.9), puts in a
 * transaction (3.5.30, 3.6.11), and watches of all keys from one on (3.5.33, 3.6.14, 3.7.1).
 */
public final class Bypasses {
  private static final List<EtcdRelease> FIXED =
      List.of(
          new EtcdRelease(3, 5, 33, ""),
          new EtcdRelease(3, 6, 14, ""),
          new EtcdRelease(3, 7, 1, ""));

  private Bypasses() {}

  /** The first release of the same minor version with all fixes; empty if this one has them. */
  public static Optional<EtcdRelease> fixedIn(EtcdRelease release) {
    return FIXED.stream()
        .filter(fixed -> release.before(fixed.major(), fixed.minor(), fixed.patch()))
        .findFirst();
  }
}
