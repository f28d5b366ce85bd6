package dev.requorum.core.access;

import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Password;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides how etcd's authentication is turned on and off. It is turned on last, when the operator's
 * user has its role and every member would know the operator. Users that exist are never given
 * less, and keep their passwords, so what people set up by hand goes on working.
 *
 * @param operators the users that the operator is. They always get the role root
 * @param shared the user of the certificate that all clients share. Unless it has a role, it gets
 *     root before authentication is turned on, so that those clients go on. Later see {@link
 *     SharedUser}
 * @param password of {@link #ADMINISTRATOR}
 */
public record Authentication(
    boolean on, Set<String> operators, Optional<String> shared, Password password) {

  /** The user for people, with the role root. */
  public static final String ADMINISTRATOR = "requorum-admin";

  /**
   * What etcd has.
   *
   * @param roles of each of the {@link #users} that exists
   * @param hasPassword whether the administrator can log in
   * @param knowsOperator whether every member would accept the operator's certificate or token
   */
  public record Stored(
      boolean on, Map<String, Set<String>> roles, boolean hasPassword, boolean knowsOperator) {}

  public Authentication {
    operators = Set.copyOf(operators);
  }

  /** Those that it makes, the operator's first. */
  public List<String> users() {
    return Stream.concat(administrators(), shared.stream()).distinct().toList();
  }

  private Stream<String> administrators() {
    return Stream.concat(operators.stream().sorted(), Stream.of(Accounts.ROOT, ADMINISTRATOR))
        .distinct();
  }

  /** In their order; none if all is as wanted, or only has to wait for the members. */
  public List<AccountChange> changes(Stored stored) {
    if (!on) {
      return stored.on() ? List.of(new AccountChange.TurnAuthentication(false)) : List.of();
    }
    List<AccountChange> changes = new ArrayList<>();
    for (String user : stored.on() ? administrators().toList() : users()) {
      Set<String> roles = stored.roles().getOrDefault(user, Set.of());
      if (!stored.roles().containsKey(user)) {
        changes.add(
            new AccountChange.AddUser(
                user, Optional.of(password).filter(any -> user.equals(ADMINISTRATOR))));
      }
      if (roles.isEmpty()
          || (administrators().anyMatch(user::equals) && !roles.contains(Accounts.ROOT))) {
        changes.add(new AccountChange.GrantRole(user, Accounts.ROOT));
      }
    }
    boolean turnsOn = !stored.on() && stored.knowsOperator();
    if ((stored.on() || turnsOn)
        && stored.roles().containsKey(ADMINISTRATOR)
        && !stored.hasPassword()) {
      changes.add(new AccountChange.SetPassword(ADMINISTRATOR, password));
    }
    if (turnsOn) {
      changes.add(new AccountChange.TurnAuthentication(true));
    }
    return changes;
  }
}
