package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.AuditLog;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.operator.api.EtcdUser;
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
  private static final String CA = "demo-ca-tls";

  private static final Duration WATCHED = Duration.ofSeconds(40);

  @Test
  @DisplayName(
      "cost no request to Kubernetes and no entry in etcd's log, and an operator that starts reads none of their Secrets")
  void costNothing() {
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

    long secretsRead = requests("/secrets");
    operator().replace();
    cluster.await(
        "the next operator has read the cluster's own Secrets",
        () -> requests("/secrets") > secretsRead);
    assertNoRebuildFor(LONG_ENOUGH);
    assertThat(requests("/secrets") - secretsRead).isLessThan(100);

    long requests = requests("/secrets") + requests("etcdusers");
    long readsOfTheCa = readsOfTheCa();
    String index = raftIndex();
    assertNoRebuildFor(WATCHED);
    assertThat(requests("/secrets") + requests("etcdusers")).isEqualTo(requests);
    assertThat(readsOfTheCa() - readsOfTheCa).as("one in 45 s").isLessThanOrEqualTo(2);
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

  /** The operator reads the CA at intervals, whether there are users or not. */
  private long requests(String resource) {
    return AuditLog.of(namespace, "requorum").stream()
        .filter(request -> !request.name().equals(CA))
        .filter(request -> request.resource().contains(resource) && !request.verb().equals("watch"))
        .count();
  }

  private long readsOfTheCa() {
    return AuditLog.of(namespace, "requorum").stream()
        .filter(request -> request.name().equals(CA))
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
