package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@OnRealNodes
@Tag(Scenario.ASSURANCE)
@DisplayName("Two nodes of Patroni, if a rebuild loses their failover,")
class PatroniRecipeTest extends RecipeScenario {
  private static final String FIRST = "127.0.0.1";
  private static final String SECOND = "127.0.0.2";
  private static final String ROWS = "select count(*) from orders";

  /** PostgreSQL does not run as root. With this, it can still read the files of root. */
  private static final String AS_NOBODY = "unshare --map-user=nobody --map-group=65534";

  private static final String SETTINGS =
      """
      export PGPASSWORD=not-a-secret PGCONNECT_TIMEOUT=5 PATH=$PATH:$(dirname "$(realpath postgres)")
      """;

  @ParameterizedTest(name = "keep the rows that were committed after it: {0}")
  @EnumSource
  void noStalePrimary(Source source) throws Exception {
    terminal.install("patroni", "postgres");
    startCluster();
    var pods = pods();
    type("recipes.md", "etcduser/patroni");
    awaitRestartOf(pods);
    mountSecretOf("patroni");
    terminal.write("patroni.yaml", withSecretFiles(shown("recipes.md", "scope: shop")));
    HostProgram first = startNode("first", FIRST);
    awaitPrimary(first, FIRST);
    terminal.type(psql(FIRST, "create table orders as select 0 as id"));
    HostProgram second = startNode("second", SECOND);
    awaitAnswer(second, SECOND, ROWS, "1");
    cluster.await(
        "Patroni has recorded both nodes",
        () -> member(0).read("/service/shop/failsafe").toString().contains(SECOND));
    // A new user makes all tokens void, so the nodes have to log in again.
    terminal.type(
        shown("recipes.md", "etcduser/patroni").replaceAll("(name: |etcduser/)patroni", "$1other"));

    fallBehind(source);
    awaitPrimary(first, FIRST);
    first.close();
    awaitPrimary(second, SECOND);
    terminal.type(psql(SECOND, "insert into orders select generate_series(1, 99)"));
    loseAllBut(source);
    HostProgram stale = startNode("first", FIRST);
    awaitRebuilt();

    cluster.await("there is a leader", () -> !member(0).read("/service/shop/leader").isEmpty());
    assertThat(member(0).read("/service/shop/leader")).containsValue("second");
    awaitPrimary(second, SECOND);
    terminal.type(psql(SECOND, "insert into orders values (100)"));
    awaitAnswer(stale, FIRST, ROWS, "101");
    assertThat(stale.output()).doesNotContain("promoted self", "the leader with the lock");
    assertReadsOnly("/service/");
  }

  /** Patroni exits if etcd is down when it starts. It is then started again, as by a kubelet. */
  private HostProgram startNode(String name, String address) throws IOException {
    String node =
        "NAME=%s ADDRESS=%s; until (%s); do sleep 1; done"
            .formatted(name, address, shown("recipes.md", "exec patroni"));
    return startProgram(name, onHost(AS_NOBODY, SETTINGS + node));
  }

  private void awaitPrimary(HostProgram node, String address) {
    awaitAnswer(node, address, "select pg_is_in_recovery()", "f");
  }

  private void awaitAnswer(HostProgram node, String address, String query, String answer) {
    node.await(
        "%s answers '%s' with %s".formatted(address, query, answer),
        () -> terminal.attempt(psql(address, query)).strip().equals(answer));
  }

  private String psql(String address, String statement) {
    return onHost(SETTINGS + "psql -At -U postgres -h %s -c '%s'".formatted(address, statement));
  }
}
