package dev.requorum.ports.access;

import java.util.Optional;

/** One change of etcd's users and roles. */
public sealed interface AccountChange {

  /**
   * Without a password, the user can log in only with a certificate, and can never be given one.
   */
  record AddUser(String user, Optional<Password> password) implements AccountChange {}

  record SetPassword(String user, Password password) implements AccountChange {}

  record DeleteUser(String user) implements AccountChange {}

  record GrantRole(String user, String role) implements AccountChange {}

  record RevokeRole(String user, String role) implements AccountChange {}

  record AddRole(String role) implements AccountChange {}

  /** Its users lose it. */
  record DeleteRole(String role) implements AccountChange {}

  /** It takes the place of a permission for the same range. */
  record Permit(String role, Permission permission) implements AccountChange {}

  record Forbid(String role, Permission permission) implements AccountChange {}

  /** Turning it on needs the user {@code root} with the role {@code root}. */
  record TurnAuthentication(boolean on) implements AccountChange {}
}
