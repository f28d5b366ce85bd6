package dev.requorum.jetcd;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Password;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

  /**
   * Those of former keys, for members that have not restarted since the key was replaced. There are
   * none by default.
   */
  default List<String> former(ClusterRef cluster) {
    return List.of();
  }

  /** The token, and then the former ones. */
  default List<String> all(ClusterRef cluster) {
    return Stream.concat(find(cluster).stream(), former(cluster).stream()).toList();
  }

  /** The same for each cluster: the first token, and the others as former ones. */
  static Tokens of(List<String> all) {
    return new Tokens() {
      @Override
      public Optional<String> find(ClusterRef cluster) {
        return all.stream().findFirst();
      }

      @Override
      public List<String> former(ClusterRef cluster) {
        return all.stream().skip(1).toList();
      }
    };
  }

  /** Who logs in with {@link #rootPassword}. */
  default String user() {
    return Accounts.ROOT;
  }

  /** For a client that has no token, and logs in as this user in the place of root. */
  static Tokens ofUser(String user, Password password) {
    return new Tokens() {
      @Override
      public Optional<String> find(ClusterRef cluster) {
        return Optional.empty();
      }

      @Override
      public String user() {
        return user;
      }

      @Override
      public Optional<Password> rootPassword(ClusterRef cluster) {
        return Optional.of(password);
      }
    };
  }
}
