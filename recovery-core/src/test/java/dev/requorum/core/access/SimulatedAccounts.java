package dev.requorum.core.access;

import dev.requorum.ports.PortFailure;
import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.access.Permission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** etcd's users and roles in memory. Its caller can be made to die at any change. */
final class SimulatedAccounts implements Accounts {

  /** So many more changes succeed. */
  int changesLeft = Integer.MAX_VALUE;

  final List<AccountChange> applied = new ArrayList<>();

  private final Map<String, Set<String>> users = new TreeMap<>();
  private final Map<String, Password> passwords = new TreeMap<>();
  private final Map<String, Set<Permission>> roles = new TreeMap<>();
  private boolean on;

  @Override
  public Overview overview() {
    return new Overview(on, users.keySet(), roles.keySet());
  }

  @Override
  public Set<String> rolesOf(String user) {
    return Set.copyOf(in(users, user));
  }

  @Override
  public Set<Permission> permissionsOf(String role) {
    return Set.copyOf(in(roles, role));
  }

  @Override
  public boolean hasPassword(String user, Password password) {
    return on && password.equals(passwords.get(user));
  }

  /** What the user may do by all its roles; nothing if it does not exist. */
  Set<Permission> rightsOf(String user) {
    return users.getOrDefault(user, Set.of()).stream()
        .flatMap(
            role ->
                role.equals(ROOT)
                    ? Stream.of(Permission.ofPrefix("", Permission.Kind.READ_WRITE))
                    : roles.get(role).stream())
        .collect(Collectors.toSet());
  }

  @Override
  public void apply(AccountChange change) {
    require(changesLeft-- > 0);
    if (change instanceof AccountChange.AddUser add) {
      require(users.putIfAbsent(add.user(), new TreeSet<>()) == null);
      add.password().ifPresent(password -> passwords.put(add.user(), password));
    } else if (change instanceof AccountChange.SetPassword set) {
      require(users.containsKey(set.user()));
      passwords.replace(set.user(), set.password());
    } else if (change instanceof AccountChange.DeleteUser delete) {
      require(users.remove(delete.user()) != null);
      passwords.remove(delete.user());
    } else if (change instanceof AccountChange.GrantRole grant) {
      require(grant.role().equals(ROOT) || roles.containsKey(grant.role()));
      in(users, grant.user()).add(grant.role());
    } else if (change instanceof AccountChange.RevokeRole revoke) {
      require(in(users, revoke.user()).remove(revoke.role()));
    } else if (change instanceof AccountChange.TurnAuthentication turn) {
      require(!turn.on() || in(users, ROOT).contains(ROOT));
      on = turn.on();
    } else {
      applyToRole(change);
    }
    applied.add(change);
  }

  private void applyToRole(AccountChange change) {
    if (change instanceof AccountChange.AddRole add) {
      require(roles.putIfAbsent(add.role(), new HashSet<>()) == null);
    } else if (change instanceof AccountChange.DeleteRole delete) {
      require(roles.remove(delete.role()) != null);
      users.values().forEach(its -> its.remove(delete.role()));
    } else if (change instanceof AccountChange.Permit permit) {
      in(roles, permit.role()).removeIf(sameRange(permit.permission()));
      in(roles, permit.role()).add(permit.permission());
    } else if (change instanceof AccountChange.Forbid forbid) {
      require(in(roles, forbid.role()).removeIf(sameRange(forbid.permission())));
    }
  }

  private static Predicate<Permission> sameRange(Permission as) {
    return one -> one.start().equals(as.start()) && one.end().equals(as.end());
  }

  private static <T> T in(Map<String, T> all, String name) {
    require(all.containsKey(name));
    return all.get(name);
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new PortFailure("call etcd", "it is refused");
    }
  }
}
