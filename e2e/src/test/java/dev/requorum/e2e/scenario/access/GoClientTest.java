package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.install.HostProgram;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.fabric8.controlplane.Binaries;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("A04")
@Tag(Scenario.ASSURANCE)
@DisplayName("etcd's Go client, with one watch open while other users come and go,")
class GoClientTest extends Scenario {
  /** By default, etcd forgets a token after five minutes. */
  private static final Duration LONGER_THAN_BY_DEFAULT = Duration.ofSeconds(320);

  private static final String AUTH = "auth: {}, size: 1";

  @TempDir private Path directory;
  private int others;

  /** {@code etcdctl watch -i}, which opens all its watches in one stream, as the library does. */
  private final class Watches {
    private final TestUser user;
    private final HostProgram etcdctl;
    private int opened;

    Watches(String name, String login) throws IOException {
      user = new TestUser(cluster, name).apply("login: " + login).awaitReady();
      Path home = Files.createTempDirectory(directory, name);
      Map<String, String> files = user.files();
      List<String> command =
          new ArrayList<>(
              List.of(Binaries.find("etcdctl-" + TestCluster.VERSION).orElseThrow().toString()));
      command.add(
          "--endpoints=%s://%s:2379"
              .formatted(
                  URI.create(files.get("endpoint")).getScheme(),
                  member(0).pod().require().getStatus().getPodIP()));
      if (files.containsKey("tls.crt")) {
        command.add("--insecure-skip-tls-verify"); // Only pods can resolve the member's name.
        command.add("--cert=" + Files.writeString(home.resolve("crt"), files.get("tls.crt")));
        command.add("--key=" + Files.writeString(home.resolve("key"), files.get("tls.key")));
      }
      if (files.containsKey("password")) {
        command.add("--user=%s:%s".formatted(files.get("username"), files.get("password")));
      }
      command.addAll(List.of("watch", "-i"));
      etcdctl = new HostProgram(new ProcessBuilder(command), home.resolve("output"));
      afterTest(etcdctl);
      assertThat(opensAnother()).isTrue();
    }

    boolean opensAnother() throws IOException {
      String key = user.name() + "/" + ++opened;
      etcdctl.typeLine("watch " + key);
      etcdctl.await("the watch works or is canceled", () -> sees(key) || isCanceled());
      return !isCanceled();
    }

    private boolean isCanceled() {
      return etcdctl.output().contains("canceled");
    }

    boolean sees(String key) {
      new UserClient(user).put(key, "value");
      return etcdctl.output().contains("PUT\n" + key + "\n");
    }
  }

  @Test
  @DisplayName("opens further watches after more than five minutes, if members demand certificates")
  void withCertificates() throws IOException {
    start(AUTH);
    Watches byCertificate = new Watches("certificate", "Certificate");
    Watches byPassword = new Watches("password", "Password");

    letUsersComeAndGo(LONGER_THAN_BY_DEFAULT);

    assertThat(byCertificate.opensAnother()).isTrue();
    assertThat(byPassword.opensAnother()).isTrue();
  }

  @Test
  @DisplayName("opens none after its token has ended, unless it logs in with a certificate")
  void tokenEnds() throws IOException {
    start(AUTH, Application.compacting("--auth-token-ttl=3"));
    Watches byCertificate = new Watches("certificate", "Certificate");
    Watches byPassword = new Watches("password", "Password");

    letUsersComeAndGo(Duration.ofSeconds(10));

    assertThat(byCertificate.opensAnother()).isTrue();
    assertThat(byPassword.opensAnother()).isFalse();
  }

  @Test
  @DisplayName(
      "opens none if members take signed tokens. The open one goes on, and a new client works")
  void withSignedTokens() throws IOException {
    startUnused(PLAIN_TEXT, AUTH); // It cannot log in.
    Watches before = new Watches("password", "Password");

    letUsersComeAndGo(Duration.ZERO);

    assertThat(before.opensAnother()).isFalse();
    before.etcdctl.await(
        "the first watch has an event",
        () -> before.sees("password/1") && before.etcdctl.output().endsWith("password/1\nvalue\n"));
    assertThat(new Watches("password", "Password").opensAnother()).isTrue();
  }

  private void letUsersComeAndGo(Duration time) {
    Instant end = Instant.now().plus(time);
    do {
      TestUser other = new TestUser(cluster, "other-" + ++others).apply().awaitReady();
      UserClient its = new UserClient(other);
      other.resource().delete();
      cluster.await("the user is gone", () -> !its.mayRead(other.name() + "/key"));
    } while (Instant.now().isBefore(end));
  }
}
