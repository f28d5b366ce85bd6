package dev.requorum.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.access.AccountChange;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.access.Permission;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;

@Label("Authentication and users")
class AccessProperties {

  private static final Password PASSWORD = new Password("of the administrator");
  private static final Authentication ON =
      new Authentication(true, Set.of("requorum"), Optional.of("demo"), PASSWORD);
  private static final Set<Permission> EVERYTHING =
      Set.of(Permission.ofPrefix("", Permission.Kind.READ_WRITE));

  private SimulatedAccounts etcd;

  @BeforeTry
  void newCluster() {
    etcd = new SimulatedAccounts();
  }

  @Property
  @Tag("A03")
  @Label(
      "Wherever the operator dies, authentication is on only if the operator has the role root and all members know it. The next operator finishes")
  void neverLockedOut(@ForAll @IntRange(max = 10) int changes, @ForAll boolean known) {
    diesAfter(changes, engine -> engine.follow(ON, () -> known));

    assertThat(etcd.overview().on()).isEqualTo(known && changes >= 9);
    if (etcd.overview().on()) {
      assertThat(etcd.rightsOf("requorum")).isEqualTo(EVERYTHING);
    }
    assertThat(engine().follow(ON, () -> known)).isEqualTo(known);
    assertThat(engine().follow(ON, () -> true)).isTrue();
    assertThat(etcd.applied.get(0))
        .isEqualTo(new AccountChange.AddUser("requorum", Optional.empty()));
    assertThat(ON.users())
        .containsExactly("requorum", "root", "requorum-admin", "demo")
        .allMatch(user -> etcd.rightsOf(user).equals(EVERYTHING));
    assertThat(etcd.hasPassword(Authentication.ADMINISTRATOR, PASSWORD)).isTrue();
    assertChangesNothing(engine -> assertThat(engine.follow(ON, () -> false)).isTrue());
  }

  @Example
  @Tag("A03")
  @Label(
      "Users that people made keep their passwords and roles. Only the operator's users are given root in any case")
  void byHand() {
    Password theirs = new Password("theirs");
    etcd.apply(new AccountChange.AddRole("less"));
    for (String user : ON.users()) {
      etcd.apply(new AccountChange.AddUser(user, Optional.of(theirs)));
      etcd.apply(new AccountChange.GrantRole(user, "less"));
    }

    engine().follow(ON, () -> true);

    assertThat(etcd.hasPassword("root", theirs)).isTrue();
    assertThat(etcd.rolesOf("demo")).containsExactly("less");
    assertThat(etcd.rolesOf("requorum")).containsExactlyInAnyOrder("less", "root");
    assertThat(etcd.rolesOf(Authentication.ADMINISTRATOR)).contains("root");
    assertThat(etcd.hasPassword(Authentication.ADMINISTRATOR, PASSWORD)).isTrue();
    assertThat(engine().surplus(Set.of())).isEmpty();
  }

  @Example
  @Tag("A03")
  @Label(
      "If authentication is on already, a user with the name of the shared certificate gets no further rights")
  void sharedStaysOut() {
    turnOnWithoutSharedUser();
    etcd.apply(new AccountChange.AddUser("demo", Optional.empty()));

    assertChangesNothing(engine -> engine.follow(ON, () -> true));
    assertChangesNothing(engine -> engine.addShared("demo"));
  }

  @Property
  @Tag("A03")
  @Label(
      "If the data has no user for the shared certificate, it is added with the role root, wherever the operator dies")
  void sharedIsAdded(@ForAll @IntRange(max = 4) int changes) {
    turnOnWithoutSharedUser();
    Set<String> roles = etcd.overview().roles();

    diesAfter(changes, engine -> engine.addShared("demo"));
    engine().addShared("demo");

    assertThat(etcd.rolesOf("demo")).containsExactly(Accounts.ROOT);
    assertThat(etcd.overview().roles()).isEqualTo(roles);
    assertChangesNothing(engine -> engine.addShared("demo"));
  }

  private void turnOnWithoutSharedUser() {
    engine()
        .follow(new Authentication(true, ON.operators(), Optional.empty(), PASSWORD), () -> true);
  }

  @Example
  @Tag("A03")
  @Label(
      "For a version of etcd in which users can get around their roles, the operator names the first fixed version of the same line")
  void bypasses() {
    Function<String, String> advice =
        version ->
            Bypasses.fixedIn(EtcdRelease.parse(version).orElseThrow())
                .map(EtcdRelease::toString)
                .orElse("none");

    assertThat(
            Stream.of(
                    "3.5.11", "3.5.32", "3.5.33", "3.6.0", "3.6.13", "3.6.14", "3.7.0", "3.7.1",
                    "3.8.0")
                .map(advice))
        .containsExactly(
            "3.5.33", "3.5.33", "none", "3.6.14", "3.6.14", "none", "3.7.1", "none", "none");
  }

  @Property
  @Tag("A04")
  @Label(
      "Wherever the operator dies while it changes a user, that user has no right which it neither had nor should get. The next operator gives it exactly the rights and the password that are asked for")
  void changed(
      @ForAll("users") User before,
      @ForAll("users") User after,
      @ForAll @IntRange(max = 6) int changes,
      @ForAll boolean madeRoot) {
    engine().follow(ON, () -> true);
    diesAfter(changes, engine -> engine.keep(before));
    assertThat(etcd.rightsOf("app")).isSubsetOf(before.permissions());
    if (madeRoot && engine().had("app")) {
      etcd.apply(new AccountChange.GrantRole("app", Accounts.ROOT));
    }
    Set<Permission> allowed = new HashSet<>(etcd.rightsOf("app"));
    allowed.addAll(before.permissions());
    allowed.addAll(after.permissions());

    diesAfter(changes, engine -> engine.keep(after));
    assertThat(etcd.rightsOf("app")).isSubsetOf(allowed);

    engine().keep(after);
    assertThat(etcd.rightsOf("app")).isEqualTo(after.permissions());
    assertThat(etcd.hasPassword("app", after.password().orElseThrow())).isTrue();
    assertChangesNothing(engine -> engine.keep(after));
  }

  @Property
  @Tag("A04")
  @Label(
      "A user that the operator made and whose EtcdUser is gone is found and removed, even if its making or its removal was cut off")
  void removed(
      @ForAll("users") User user,
      @ForAll @IntRange(min = 1, max = 6) int made,
      @ForAll @IntRange(max = 1) int unmade) {
    engine().follow(ON, () -> true);
    engine().keep(new User("kept", Optional.empty(), EVERYTHING));
    Accounts.Overview before = etcd.overview();
    diesAfter(made, engine -> engine.keep(user));
    assertThat(engine().surplus(Set.of("kept"))).containsExactly("app");

    diesAfter(unmade, engine -> engine.remove("app"));
    engine().surplus(Set.of("kept")).forEach(engine()::remove);

    assertThat(etcd.overview()).isEqualTo(before);
    assertChangesNothing(engine -> engine.remove("app"));
  }

  @Property
  @Tag("A04")
  @Label(
      "A namespace may have users only if it is the cluster's or is listed, and then only within the listed prefixes")
  void policy(@ForAll("prefixes") String allowed, @ForAll("prefixes") String asked) {
    AccessPolicy policy = new AccessPolicy("etcd", Map.of("apps", List.of("other/", allowed)));

    assertThat(policy.refusal("apps", List.of("other/x", asked)).isEmpty())
        .isEqualTo(asked.startsWith(allowed));
    assertThat(policy.refusal("etcd", List.of(asked))).isEmpty();
    assertThat(policy.refusal("strangers", List.of(asked))).isPresent();
    assertThat(new AccessPolicy("apps", policy.prefixes()).refusal("apps", List.of(asked)))
        .isEqualTo(policy.refusal("apps", List.of(asked)));
  }

  @Example
  @Tag("A04")
  @Label(
      "An EtcdUser that is made again, gets a new login, or logs in another way, is another user. Its name fits into a certificate")
  void names() {
    assertThat(
            List.of(
                User.nameOf("apps", "shop", "1", true),
                User.nameOf("apps", "shop", "2", true),
                User.nameOf("apps", "shop", "1", true, 1),
                User.nameOf("apps", "shop", "1", false)))
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("shop[.]apps[.][0-9a-f]{8}"));
    assertThat(User.nameOf("apps", "x".repeat(200), "1", true)).hasSize(64);
  }

  @Provide
  Arbitrary<String> prefixes() {
    return Arbitraries.of("", "a", "a/", "a/b/", "ab/", "b/");
  }

  @Provide
  Arbitrary<User> users() {
    return Combinators.combine(
            Arbitraries.of("one", "two"),
            Arbitraries.maps(prefixes(), Arbitraries.of(Permission.Kind.class)).ofMaxSize(3))
        .as(
            (password, access) ->
                new User(
                    "app",
                    Optional.of(new Password(password)),
                    access.entrySet().stream()
                        .map(one -> Permission.ofPrefix(one.getKey(), one.getValue()))
                        .collect(Collectors.toSet())));
  }

  private AccessEngine engine() {
    return new AccessEngine(etcd);
  }

  private void diesAfter(int changes, Consumer<AccessEngine> work) {
    etcd.changesLeft = changes;
    try {
      work.accept(engine());
    } catch (PortFailure died) {
      assertThat(etcd.changesLeft).as("etcd refused a change").isNegative();
    }
    etcd.changesLeft = Integer.MAX_VALUE;
  }

  private void assertChangesNothing(Consumer<AccessEngine> work) {
    List<AccountChange> before = List.copyOf(etcd.applied);
    work.accept(engine());
    assertThat(etcd.applied).isEqualTo(before);
  }
}
