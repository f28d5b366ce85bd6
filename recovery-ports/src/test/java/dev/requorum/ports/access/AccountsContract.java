package dev.requorum.ports.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.PortFailure;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What each implementation of {@link Accounts} guarantees. */
@Tag("A04")
public abstract class AccountsContract {

  private static final Password FIRST = new Password("first");
  private static final Password SECOND = new Password("second");

  private Accounts accounts;

  /** Of a new cluster, which knows this caller as an administrator when authentication is on. */
  protected abstract Accounts ofNewCluster();

  @BeforeEach
  void open() {
    accounts = ofNewCluster();
  }

  @Test
  @DisplayName("Authentication is turned on only if the user root has the role root")
  void turns() {
    assertThat(accounts.overview()).isEqualTo(new Accounts.Overview(false, Set.of(), Set.of()));
    assertRefused(new AccountChange.TurnAuthentication(true));
    accounts.apply(new AccountChange.AddUser(Accounts.ROOT, Optional.empty()));
    assertRefused(new AccountChange.TurnAuthentication(true));

    accounts.apply(new AccountChange.GrantRole(Accounts.ROOT, Accounts.ROOT));
    accounts.apply(new AccountChange.TurnAuthentication(true));
    assertThat(accounts.overview())
        .isEqualTo(new Accounts.Overview(true, Set.of(Accounts.ROOT), Set.of()));

    accounts.apply(new AccountChange.TurnAuthentication(false));
    assertThat(accounts.overview().on()).isFalse();
  }

  @Test
  @DisplayName("Only the last password logs in, and only while authentication is on")
  void passwords() {
    accounts.apply(new AccountChange.AddUser("app", Optional.of(FIRST)));
    accounts.apply(new AccountChange.AddUser(Accounts.ROOT, Optional.empty()));
    accounts.apply(new AccountChange.GrantRole(Accounts.ROOT, Accounts.ROOT));
    assertThat(accounts.hasPassword("app", FIRST)).isFalse();
    accounts.apply(new AccountChange.TurnAuthentication(true));
    assertThat(accounts.hasPassword("app", FIRST)).isTrue();

    accounts.apply(new AccountChange.SetPassword("app", SECOND));

    assertThat(accounts.hasPassword("app", FIRST)).isFalse();
    assertThat(accounts.hasPassword("app", SECOND)).isTrue();
    assertThat(accounts.hasPassword("nobody", FIRST)).isFalse();
    assertThat(accounts.hasPassword(Accounts.ROOT, new Password(""))).isFalse();
  }

  @Test
  @DisplayName("A role has one permission for each range")
  void permissions() {
    Permission all = Permission.ofPrefix("", Permission.Kind.READ);
    Permission writes = Permission.ofPrefix("größe/", Permission.Kind.WRITE);
    Permission both = Permission.ofPrefix("größe/", Permission.Kind.READ_WRITE);
    accounts.apply(new AccountChange.AddRole("role"));
    accounts.apply(new AccountChange.Permit("role", all));
    accounts.apply(new AccountChange.Permit("role", writes));
    assertThat(accounts.permissionsOf("role")).containsExactlyInAnyOrder(all, writes);

    accounts.apply(new AccountChange.Permit("role", both));
    accounts.apply(new AccountChange.Forbid("role", all));

    assertThat(accounts.permissionsOf("role")).containsExactly(both);
  }

  @Test
  @DisplayName("A user loses a role that is revoked or deleted")
  void roles() {
    accounts.apply(new AccountChange.AddUser("app", Optional.empty()));
    for (String role : List.of("a", "b", "c")) {
      accounts.apply(new AccountChange.AddRole(role));
      accounts.apply(new AccountChange.GrantRole("app", role));
    }

    accounts.apply(new AccountChange.RevokeRole("app", "a"));
    accounts.apply(new AccountChange.DeleteRole("b"));

    assertThat(accounts.rolesOf("app")).containsExactly("c");
    accounts.apply(new AccountChange.DeleteUser("app"));
    assertThat(accounts.overview())
        .isEqualTo(new Accounts.Overview(false, Set.of(), Set.of("a", "c")));
  }

  @Test
  @DisplayName("What exists is not added again, and what does not is neither read nor changed")
  void refusals() {
    accounts.apply(new AccountChange.AddUser("app", Optional.empty()));
    accounts.apply(new AccountChange.AddRole("role"));

    assertRefused(new AccountChange.AddUser("app", Optional.empty()));
    assertRefused(new AccountChange.AddRole("role"));
    assertRefused(new AccountChange.GrantRole("app", "none"));
    assertRefused(new AccountChange.RevokeRole("app", "role"));
    assertRefused(new AccountChange.SetPassword("none", FIRST));
    assertRefused(new AccountChange.DeleteUser("none"));
    assertRefused(new AccountChange.DeleteRole("none"));
    assertRefused(new AccountChange.Forbid("role", Permission.ofPrefix("a", Permission.Kind.READ)));
    assertThatThrownBy(() -> accounts.rolesOf("none")).isInstanceOf(PortFailure.class);
    assertThatThrownBy(() -> accounts.permissionsOf("none")).isInstanceOf(PortFailure.class);
  }

  private void assertRefused(AccountChange change) {
    assertThatThrownBy(() -> accounts.apply(change))
        .as("%s", change)
        .isInstanceOf(PortFailure.class);
  }
}
