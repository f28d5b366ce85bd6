package dev.requorum.core.access;

import static dev.requorum.core.access.Authentication.ADMINISTRATOR;
import static dev.requorum.ports.access.Accounts.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.AccountChange.AddRole;
import dev.requorum.ports.access.AccountChange.AddUser;
import dev.requorum.ports.access.AccountChange.DeleteRole;
import dev.requorum.ports.access.AccountChange.DeleteUser;
import dev.requorum.ports.access.AccountChange.Forbid;
import dev.requorum.ports.access.AccountChange.GrantRole;
import dev.requorum.ports.access.AccountChange.Permit;
import dev.requorum.ports.access.AccountChange.RevokeRole;
import dev.requorum.ports.access.AccountChange.SetPassword;
import dev.requorum.ports.access.AccountChange.TurnAuthentication;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.access.Permission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The changes of users and roles")
class AccessEngineTest {

  private static final Password SECRET = new Password("secret");
  private static final Authentication ON =
      new Authentication(true, Set.of("requorum"), Optional.of("demo"), SECRET);
  private static final Permission READ_A = Permission.ofPrefix("a", Permission.Kind.READ);
  private static final Permission WRITE_A = Permission.ofPrefix("a", Permission.Kind.WRITE);
  private static final Permission READ_B = Permission.ofPrefix("b", Permission.Kind.READ);
  private static final String ROLE = "etcduser:app";
  private static final User APP = new User("app", Optional.of(SECRET), Set.of(READ_A));

  private final SimulatedAccounts etcd = new SimulatedAccounts();

  @Test
  @Tag("A03")
  @DisplayName(
      "make the operator's user first, and turn authentication on when the members know it")
  void turnsOn() {
    assertThat(changesOf(engine -> assertThat(engine.follow(ON, () -> false)).isFalse()))
        .containsExactly(
            new AddUser("requorum", Optional.empty()),
            new GrantRole("requorum", ROOT),
            new AddUser(ROOT, Optional.empty()),
            new GrantRole(ROOT, ROOT),
            new AddUser(ADMINISTRATOR, Optional.of(SECRET)),
            new GrantRole(ADMINISTRATOR, ROOT),
            new AddUser("demo", Optional.empty()),
            new GrantRole("demo", ROOT));
    assertThat(changesOf(engine -> engine.follow(ON, () -> false))).isEmpty();
    assertThat(new AccessEngine(etcd).wasOn()).isFalse();

    assertThat(changesOf(engine -> assertThat(engine.follow(ON, () -> true)).isTrue()))
        .containsExactly(new SetPassword(ADMINISTRATOR, SECRET), new TurnAuthentication(true));

    assertThat(new AccessEngine(etcd).wasOn()).isTrue();
    assertThat(changesOf(engine -> assertThat(engine.follow(ON, () -> false)).isTrue())).isEmpty();
  }

  @Test
  @Tag("A03")
  @DisplayName("turn authentication off, and leave the users")
  void turnsOff() {
    Authentication off = new Authentication(false, Set.of(), Optional.empty(), SECRET);
    assertThat(changesOf(engine -> engine.follow(off, () -> true))).isEmpty();
    assertThat(changesOf(engine -> engine.follow(ON, () -> true)))
        .noneMatch(SetPassword.class::isInstance);

    assertThat(changesOf(engine -> assertThat(engine.follow(off, () -> true)).isFalse()))
        .containsExactly(new TurnAuthentication(false));
  }

  @Test
  @Tag("A03")
  @DisplayName("give root to administrators that have another role, but not to the shared user")
  void otherRoles() {
    etcd.apply(new AddRole("less"));
    for (String user : ON.users()) {
      etcd.apply(new AddUser(user, Optional.empty()));
      etcd.apply(new GrantRole(user, "less"));
    }

    assertThat(changesOf(engine -> engine.follow(ON, () -> false)))
        .containsExactly(
            new GrantRole("requorum", ROOT),
            new GrantRole(ROOT, ROOT),
            new GrantRole(ADMINISTRATOR, ROOT));
  }

  @Test
  @Tag("A03")
  @DisplayName(
      "follow a new password of the administrator while authentication is on, and add no shared user then")
  void later() {
    Password next = new Password("next");
    new AccessEngine(etcd).follow(ON, () -> true);

    assertThat(
            changesOf(
                engine ->
                    engine.follow(
                        new Authentication(true, ON.operators(), Optional.of("renamed"), next),
                        () -> true)))
        .containsExactly(new SetPassword(ADMINISTRATOR, next));
  }

  @Test
  @Tag("A04")
  @DisplayName("make the role of a user first, and delete it last")
  void lifeOfAUser() {
    new AccessEngine(etcd).follow(ON, () -> true);
    etcd.apply(new AddRole("made by hand"));

    assertThat(changesOf(engine -> engine.keep(APP)))
        .containsExactly(
            new AddRole(ROLE),
            new Permit(ROLE, READ_A),
            new AddUser("app", APP.password()),
            new GrantRole("app", ROLE));
    assertThat(changesOf(engine -> engine.keep(APP))).isEmpty();
    assertThat(new AccessEngine(etcd).surplus(Set.of("app"))).isEmpty();
    assertThat(new AccessEngine(etcd).surplus(Set.of())).containsExactly("app");
    assertThat(changesOf(engine -> engine.remove("app")))
        .containsExactly(new DeleteUser("app"), new DeleteRole(ROLE));
    assertThat(changesOf(engine -> engine.remove("app"))).isEmpty();
  }

  @Test
  @Tag("A04")
  @DisplayName("take rights from a user before they give it others")
  void corrected() {
    Password next = new Password("next");
    Permission longer = new Permission(READ_A.start(), READ_B.end(), Permission.Kind.READ);
    Permission shorter = new Permission(READ_A.start() + "00", READ_A.end(), Permission.Kind.READ);
    new AccessEngine(etcd).follow(ON, () -> true);
    new AccessEngine(etcd).keep(new User("app", APP.password(), Set.of(READ_A, longer, shorter)));
    etcd.apply(new GrantRole("app", ROOT));

    assertThat(
            changesOf(engine -> engine.keep(new User("app", Optional.of(next), Set.of(WRITE_A)))))
        .hasSize(5)
        .startsWith(new RevokeRole("app", ROOT))
        .contains(new Forbid(ROLE, longer), new Forbid(ROLE, shorter))
        .endsWith(new Permit(ROLE, WRITE_A), new SetPassword("app", next));
  }

  @Test
  @Tag("A03")
  @DisplayName("tell the users that people have made from those whose passwords the operator makes")
  void madeByHand() {
    new AccessEngine(etcd).follow(ON, () -> true);
    new AccessEngine(etcd).keep(APP);
    etcd.apply(new AddUser("zoe", Optional.of(SECRET)));
    etcd.apply(new AddUser("bob", Optional.empty()));

    assertThat(new AccessEngine(etcd).madeByHand(ON)).containsExactly("bob", "zoe");
    assertThat(UserChanges.withOwnPasswords(etcd.overview()))
        .containsExactlyInAnyOrder(ADMINISTRATOR, "app");
  }

  @Table(
      """
      etcd      | /any      |
      apps      | /apps/one |
      apps      | /app      | spec.access has the prefix "/app", but the cluster allows namespace apps only prefixes that begin with one of [/more/, /apps/]
      strangers | /apps/    | spec.auth.namespaces of the cluster does not list namespace strangers
      """)
  @Tag("A04")
  @DisplayName("are refused for a namespace or a prefix that the cluster does not allow:")
  void refusal(String namespace, String prefix, String why) {
    AccessPolicy policy = new AccessPolicy("etcd", Map.of("apps", List.of("/more/", "/apps/")));

    assertThat(policy.refusal(namespace, List.of(prefix))).isEqualTo(Optional.ofNullable(why));
  }

  @Test
  @Tag("A04")
  @DisplayName("are for a name that stays the same in every release")
  void name() {
    assertThat(User.nameOf("apps", "shop", "uid", true)).isEqualTo("shop.apps.2891d8c9");
  }

  private List<AccountChange> changesOf(Consumer<AccessEngine> work) {
    etcd.applied.clear();
    work.accept(new AccessEngine(etcd));
    return List.copyOf(etcd.applied);
  }
}
