package dev.requorum.core.access;

import dev.requorum.core.internal.Sha256;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.access.Permission;
import java.util.Optional;
import java.util.Set;

/**
 * A user as a resource asks for it. It has one role of its own.
 *
 * @param password empty if it logs in with a certificate
 */
public record User(String name, Optional<Password> password, Set<Permission> permissions) {

  /** Tells the roles of such users from those that people made. */
  private static final String ROLE = "etcduser:";

  /** A certificate's common name has up to 64 characters. */
  private static final int LONGEST_READABLE = 55;

  private static final int DIGITS = 8;

  public User {
    permissions = Set.copyOf(permissions);
  }

  /**
   * The name in etcd. A resource that is made again, or logs in another way, gets another user, so
   * former passwords and certificates stay useless.
   */
  public static String nameOf(
      String namespace, String resource, String uid, boolean byCertificate) {
    return nameOf(namespace, resource, uid, byCertificate, 0);
  }

  /** The same for the {@link UserLogin} of this number. */
  public static String nameOf(
      String namespace, String resource, String uid, boolean byCertificate, int login) {
    String readable = resource + "." + namespace;
    return readable.substring(0, Math.min(readable.length(), LONGEST_READABLE))
        + "."
        + Sha256.shortened(uid + " " + byCertificate + (login == 0 ? "" : " " + login), DIGITS);
  }

  static String roleOf(String user) {
    return ROLE + user;
  }

  /** The user whose role this is; empty if people made the role. */
  static Optional<String> withRole(String role) {
    return role.startsWith(ROLE) ? Optional.of(role.substring(ROLE.length())) : Optional.empty();
  }
}
