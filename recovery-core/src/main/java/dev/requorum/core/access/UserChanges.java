package dev.requorum.core.access;

import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how a {@link User} is made, corrected and removed. The changes can be cut off anywhere:
 * the user then has no right that it neither had nor should get. Its role is made first and deleted
 * last, so whatever is left of it can be found.
 */
public final class UserChanges {

  /**
   * What etcd has of a user.
   *
   * @param roles empty if it has no such user
   * @param permissions of its own role; empty if it has no such role
   */
  public record Stored(
      Optional<Set<String>> roles, Optional<Set<Permission>> permissions, boolean hasPassword) {}

  private UserChanges() {}

  /** In their order; none if the user is as wanted. */
  public static List<AccountChange> toKeep(User wanted, Stored stored) {
    String role = User.roleOf(wanted.name());
    Set<String> roles = stored.roles().orElse(Set.of());
    Set<Permission> permissions = stored.permissions().orElse(Set.of());
    List<AccountChange> changes = new ArrayList<>();
    if (stored.permissions().isEmpty()) {
      changes.add(new AccountChange.AddRole(role));
    }
    roles.stream()
        .filter(other -> !other.equals(role))
        .forEach(other -> changes.add(new AccountChange.RevokeRole(wanted.name(), other)));
    permissions.stream()
        .filter(one -> wanted.permissions().stream().noneMatch(kept -> haveSameRange(one, kept)))
        .forEach(one -> changes.add(new AccountChange.Forbid(role, one)));
    wanted.permissions().stream()
        .filter(one -> !permissions.contains(one))
        .forEach(one -> changes.add(new AccountChange.Permit(role, one)));
    if (stored.roles().isEmpty()) {
      changes.add(new AccountChange.AddUser(wanted.name(), wanted.password()));
    } else if (!stored.hasPassword()) {
      wanted
          .password()
          .ifPresent(
              password -> changes.add(new AccountChange.SetPassword(wanted.name(), password)));
    }
    if (!roles.contains(role)) {
      changes.add(new AccountChange.GrantRole(wanted.name(), role));
    }
    return changes;
  }

  private static boolean haveSameRange(Permission one, Permission other) {
    return one.start().equals(other.start()) && one.end().equals(other.end());
  }

  /**
   * The users that were made for resources, and are not among these. Users that people made stay.
   */
  public static List<String> surplus(Accounts.Overview stored, Set<String> wanted) {
    return stored.roles().stream()
        .flatMap(role -> User.withRole(role).stream())
        .filter(user -> !wanted.contains(user))
        .sorted()
        .toList();
  }

  /** In their order; none if nothing is left of the user. */
  public static List<AccountChange> toRemove(String user, Accounts.Overview stored) {
    List<AccountChange> changes = new ArrayList<>();
    if (stored.users().contains(user)) {
      changes.add(new AccountChange.DeleteUser(user));
    }
    if (stored.roles().contains(User.roleOf(user))) {
      changes.add(new AccountChange.DeleteRole(User.roleOf(user)));
    }
    return changes;
  }

  /** The users whose passwords the operator makes, of a database with these users and roles. */
  public static List<String> withOwnPasswords(Accounts.Overview stored) {
    return stored.users().stream()
        .filter(
            user ->
                user.equals(Authentication.ADMINISTRATOR)
                    || stored.roles().contains(User.roleOf(user)))
        .sorted()
        .toList();
  }
}
