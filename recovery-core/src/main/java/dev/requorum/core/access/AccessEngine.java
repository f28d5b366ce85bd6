package dev.requorum.core.access;

import dev.requorum.ports.access.Accounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Carries out what {@link Authentication} and {@link UserChanges} decide, after one look at a
 * cluster's users. Use it for one round. Methods throw {@link dev.requorum.ports.PortFailure} if a
 * call fails; the next engine goes on from what it finds.
 */
public final class AccessEngine {

  private final Accounts accounts;
  private final Accounts.Overview stored;

  public AccessEngine(Accounts accounts) {
    this.accounts = accounts;
    this.stored = accounts.overview();
  }

  /** Whether authentication was on at the look. */
  public boolean wasOn() {
    return stored.on();
  }

  /** Whether the user existed at the look. */
  public boolean had(String user) {
    return stored.users().contains(user);
  }

  /**
   * Turns authentication on or off, and returns whether it is on then.
   *
   * @param knowsOperator see {@link Authentication.Stored}. Asked only while authentication is off
   */
  public boolean follow(Authentication wanted, BooleanSupplier knowsOperator) {
    Map<String, Set<String>> roles =
        wanted.users().stream()
            .filter(this::had)
            .collect(Collectors.toMap(user -> user, accounts::rolesOf));
    boolean hasPassword = accounts.hasPassword(Authentication.ADMINISTRATOR, wanted.password());
    boolean known = stored.on() || knowsOperator.getAsBoolean();
    wanted
        .changes(new Authentication.Stored(stored.on(), roles, hasPassword, known))
        .forEach(accounts::apply);
    return wanted.on() && known;
  }

  /** Makes the user, or corrects it. Call it once for each, while authentication is on. */
  public void keep(User wanted) {
    String role = User.roleOf(wanted.name());
    Optional<String> existing = Optional.of(wanted.name()).filter(this::had);
    var has =
        new UserChanges.Stored(
            existing.map(accounts::rolesOf),
            Optional.of(role).filter(stored.roles()::contains).map(accounts::permissionsOf),
            existing
                .flatMap(any -> wanted.password())
                .filter(password -> accounts.hasPassword(wanted.name(), password))
                .isPresent());
    UserChanges.toKeep(wanted, has).forEach(accounts::apply);
  }

  /** See {@link UserChanges#surplus}. */
  public List<String> surplus(Set<String> wanted) {
    return UserChanges.surplus(stored, wanted);
  }

  public void remove(String user) {
    UserChanges.toRemove(user, stored).forEach(accounts::apply);
  }

  /** See {@link SharedUser}. Call it only if authentication {@link #wasOn}. */
  public void addShared(String user) {
    SharedUser.toAdd(user, stored).forEach(accounts::apply);
  }

  /** The users that people have made, in the order of their names. */
  public List<String> madeByHand(Authentication wanted) {
    List<String> own = UserChanges.withOwnPasswords(stored);
    return stored.users().stream()
        .filter(user -> !own.contains(user) && !wanted.users().contains(user))
        .sorted()
        .toList();
  }
}
