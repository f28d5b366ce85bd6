package dev.requorum.jetcd;

import dev.requorum.ports.ClusterRef;
import java.util.Optional;

/**
 * Knows the tokens with which clusters are talked to if their authentication is on. Safe for many
 * threads.
 */
@FunctionalInterface
public interface Tokens {

  /** One that is valid now; empty if the cluster needs none. */
  Optional<String> find(ClusterRef cluster);

  static Tokens none() {
    return cluster -> Optional.empty();
  }
}
