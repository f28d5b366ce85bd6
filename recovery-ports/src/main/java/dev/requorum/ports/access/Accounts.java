package dev.requorum.ports.access;

import java.util.Set;

/**
 * Reads and changes the users and roles of one cluster. Every call needs a quorum, and throws
 * {@link dev.requorum.ports.PortFailure} if etcd does not answer in time or refuses. It refuses to
 * add what exists, and to read, change or delete what does not.
 */
public interface Accounts {

  /** The name of a user, and of a role that may do everything. The role need not be added. */
  String ROOT = "root";

  /** Whether authentication is on, and the names of all users and roles. */
  record Overview(boolean on, Set<String> users, Set<String> roles) {

    public Overview {
      users = Set.copyOf(users);
      roles = Set.copyOf(roles);
    }
  }

  Overview overview();

  Set<String> rolesOf(String user);

  Set<Permission> permissionsOf(String role);

  /** Whether the user can log in with it. That is false for all while authentication is off. */
  boolean hasPassword(String user, Password password);

  void apply(AccountChange change);
}
