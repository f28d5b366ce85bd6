package dev.requorum.e2e.hunt;

import static dev.requorum.e2e.fixture.Check.that;

import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.Check;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.world.World;
import dev.requorum.operator.OperatorMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Part of {@code make upgrades}: an earlier release has made clusters with authentication, and
 * their users. With this release the logins stay, and the gateway is closed where it must be.
 */
public final class UpgradeWithUsers {
  private static final String CLOSED = "--enable-grpc-gateway=false";

  private UpgradeWithUsers() {}

  /** Takes the directory of {@code scripts/earlier-release}. */
  public static void main(String[] args) throws IOException {
    String classPath = Files.readString(Path.of(args[0], "classpath")).strip();
    Program.run(() -> upgrade(new Hunt(World.start(), 1).site, classPath));
  }

  private static void upgrade(Site site, String classPath) {
    String name = site.createNamespace("users");
    TestCluster tls = new TestCluster(site, name, "tls");
    TestCluster plain = new TestCluster(site, name, "plain");
    List<TestUser> users =
        List.of(
            new TestUser(tls, "certificate").apply("login: Certificate"),
            new TestUser(tls, "password").apply(),
            new TestUser(plain, "token").apply());
    var earlier =
        new LocalOperator(
            site, name, OperatorMain.class, Map.of("CLASSPATH", classPath, "POD_NAME", "earlier"));
    try (earlier) {
      tls.start("tls: {provider: auto}, auth: {}");
      plain.start("auth: {}");
      users.forEach(TestUser::awaitReady);
    }
    List<UserClient> running = users.stream().map(UserClient::new).toList();
    List<String> plainPods = plain.each(TestMember::podUid);

    var operator = site.operator(name);
    try (operator) {
      for (TestCluster cluster : List.of(tls, plain)) {
        cluster.awaitCondition("AccessEnforced", "True");
        cluster.awaitHealthy();
      }
      for (TestUser user : users) {
        Yaml.patch(user.resource(), "metadata: {annotations: {look: again}}");
        user.cluster()
            .await(
                "its login is counted", () -> user.resource().require().getStatus().login != null);
      }

      List<Check> checks =
          List.of(
              that(
                  "the Secrets of users are the same",
                  () -> users.stream().map(UserClient::new).toList(),
                  running::equals),
              that(
                  "each user reads its keys",
                  () -> users,
                  all ->
                      all.stream()
                          .allMatch(user -> new UserClient(user).mayRead(user.name() + "/key"))),
              that(
                  "the gateway is closed",
                  () -> tls.each(member -> member.container().getArgs().contains(CLOSED)),
                  closed -> !closed.contains(false)),
              that(
                  "members in plain text did not restart",
                  () -> plain.each(TestMember::podUid),
                  plainPods::equals));
      if (!checks.stream().allMatch(Check::holds)) {
        throw new AssertionError(Check.failures(checks));
      }
    }
    System.out.println("users: they stay logged in, and the gateway is closed");
  }
}
