package dev.requorum.ports.kubernetes;

import java.util.Map;
import java.util.Optional;

/**
 * The resource versions of objects whose content can return to what it was. A write that names the
 * version it was decided on is refused if it comes late.
 *
 * @param initialCluster of {@code <name>-state}; empty if it is missing or unknown
 * @param claims by their uid
 */
public record Versions(Optional<String> initialCluster, Map<String, String> claims) {
  public Versions {
    claims = Map.copyOf(claims);
  }

  /** Returns versions that refuse no write. */
  public static Versions unknown() {
    return new Versions(Optional.empty(), Map.of());
  }

  /** Whether {@code <name>-state}, which has this version now, was written since. */
  public boolean initialClusterChanged(String now) {
    return !initialCluster.orElse(now).equals(now);
  }

  /** Whether the claim, which has this version now, was written since. */
  public boolean claimChanged(String uid, String now) {
    return !claims.getOrDefault(uid, now).equals(now);
  }
}
