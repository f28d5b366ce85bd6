package dev.requorum.core.access;

import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides how the user of the shared certificate is added while authentication is on: to data of
 * another cluster, or when members begin to demand certificates. A user that exists is never given
 * more. So a role marks the new one until it has the role root.
 */
public final class SharedUser {
  private static final String UNFINISHED = "unfinished:";

  private SharedUser() {}

  /** In their order; none if the user exists. */
  public static List<AccountChange> toAdd(String user, Accounts.Overview stored) {
    String mark = UNFINISHED + user;
    boolean begun = stored.roles().contains(mark);
    boolean exists = stored.users().contains(user);
    if (exists && !begun) {
      return List.of();
    }
    List<AccountChange> changes = new ArrayList<>();
    if (!begun) {
      changes.add(new AccountChange.AddRole(mark));
    }
    if (!exists) {
      changes.add(new AccountChange.AddUser(user, Optional.empty()));
    }
    changes.add(new AccountChange.GrantRole(user, Accounts.ROOT));
    changes.add(new AccountChange.DeleteRole(mark));
    return changes;
  }
}
