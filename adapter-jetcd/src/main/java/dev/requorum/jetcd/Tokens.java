package dev.requorum.jetcd;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.access.Password;
import java.util.Optional;

/**
 * Knows the tokens with which clusters are talked to if their authentication is on. Safe for many
 * threads.
 */
@FunctionalInterface
public interface Tokens {

  /** One that is valid now; empty if the cluster needs none. */
  Optional<String> find(ClusterRef cluster);

  /**
   * The password of the user root, for members that take no such token. There is none by default.
   */
  default Optional<Password> rootPassword(ClusterRef cluster) {
    return Optional.empty();
  }

  static Tokens none() {
    return cluster -> Optional.empty();
  }
}
