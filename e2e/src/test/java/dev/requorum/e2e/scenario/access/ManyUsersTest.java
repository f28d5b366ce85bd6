package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.AuditLog;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.resources.api.EtcdUser;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints how long it takes, in lines that begin with USERS. {@code USERS=100} makes fewer. */
@Tag(Scenario.ASSURANCE)
@Tag("A04")
@DisplayName("1,000 users of a calm cluster")
class ManyUsersTest extends Scenario {
  /** The CA, the certificate of the clients, and the key of tokens. */
  private static final int OWN_SECRETS = 3;

  private static final Duration WATCHED = Duration.ofSeconds(40);

  @Test
  @DisplayName(
      "cost one read of each Secret in 45 s, and no other request and no entry in etcd's log")
  void costLittle() {
    // Nobody else may add to the log.
    startUnused("auth: {}");
    int count = Site.setting("USERS").map(Integer::parseInt).orElse(1000);
    Instant start = Instant.now();
    IntStream.range(0, count)
        .forEach(i -> new TestUser(cluster, "user-" + i).apply("login: Certificate"));
    Await.until("all are ready", LIMIT.multipliedBy(3), () -> ready() == count, this::ready);
    System.out.printf(
        "USERS %d were ready after %d s%n",
        count, Duration.between(start, Instant.now()).toSeconds());

    operator().replace();
    assertNoRebuildFor(LONG_ENOUGH);
    long ofSecrets = requests("/secrets");
    long ofUsers = requests("etcdusers");
    String index = raftIndex();

    assertNoRebuildFor(WATCHED);

    assertThat(requests("/secrets") - ofSecrets).isLessThanOrEqualTo(count + OWN_SECRETS);
    assertThat(requests("etcdusers")).isEqualTo(ofUsers);
    assertThat(raftIndex()).isEqualTo(index);
  }

  private long ready() {
    return client.resources(EtcdUser.class).list().getItems().stream()
        .filter(
            user ->
                user.getStatus().conditions != null
                    && user.getStatus().conditions.get(0).getStatus().equals("True"))
        .count();
  }

  private long requests(String resource) {
    return AuditLog.of(namespace, "requorum").stream()
        .filter(request -> request.resource().contains(resource) && !request.verb().equals("watch"))
        .count();
  }

  private String raftIndex() {
    return member(0)
        .etcdctl("endpoint", "status", "-w", "fields")
        .lines()
        .filter(line -> line.contains("RaftIndex"))
        .findFirst()
        .orElseThrow();
  }
}
