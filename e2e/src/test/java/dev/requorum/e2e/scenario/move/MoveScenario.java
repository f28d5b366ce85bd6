package dev.requorum.e2e.scenario.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ObjectArrays;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.e2e.move.MoveOwner;
import dev.requorum.e2e.move.OldEtcd;
import dev.requorum.e2e.move.SteadyClient;
import dev.requorum.e2e.move.SteadyHistory;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.fabric8.controlplane.Binaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An old etcd moves into the cluster, by the commands that the operator prints. */
abstract class MoveScenario extends Scenario {
  static final String END = "no way back";
  static final String GO_BACK = "bootstrap: {join: {goBack: true}}";

  Terminal terminal;

  /** The files of the old etcd's Secret, in {@code secret} of the terminal. */
  Path secret;

  @BeforeEach
  final void openTerminal(@TempDir Path home) throws Exception {
    assumeTrue(
        Binaries.find("steady").isPresent(),
        "$REQUORUM_BIN lacks it: e2e/binaries/ensure.sh steady");
    if (Site.isCluster()) {
      OwnCluster.require();
    }
    terminal = Site.isCluster() ? Terminal.with(home, "kubectl") : kubectl(home);
    terminal.type("cp deploy/kubectl-requorum .");
    secret = Files.createDirectory(home.resolve("secret"));
    operator();
  }

  MoveOwner ownerOf(OldEtcd old) {
    return new MoveOwner(cluster, old, command -> assertDoesNotThrow(() -> terminal.type(command)));
  }

  /** Creates the cluster with these further fields. */
  MoveOwner join(OldEtcd old, String... fields) {
    cluster.create(
        ObjectArrays.concat(
            "version: %s, bootstrap: {join: {endpoints: ['%s']}}"
                .formatted(OldEtcd.VERSION, old.endpoint()),
            fields));
    return ownerOf(old);
  }

  SteadyClient clientOf(OldEtcd old) {
    SteadyClient steady = new SteadyClient(old, terminal.home());
    afterTest(steady);
    return steady;
  }

  String backups() throws IOException {
    BackupBucket bucket =
        new BackupBucket(
            client, namespace, host(), Files.createDirectory(terminal.home().resolve("s3")), false);
    afterTest(bucket::close);
    return bucket.backup("24h");
  }

  /** Kills the operator at two of the next dozen steps after the approval. */
  Runnable killingOperator() {
    List<Integer> due = new Random().ints(1, 13).distinct().limit(2).boxed().toList();
    AtomicInteger steps = new AtomicInteger();
    return () -> {
      if (cluster.status().move != null && due.contains(steps.incrementAndGet())) {
        System.out.println("The operator is killed");
        operator().kill();
        operator().start();
      }
    };
  }

  void assertMovedIn() {
    cluster.awaitCondition("Ready", "True");
    assertThat(cluster.condition("Bootstrapped").getReason()).isEqualTo("MovedIn");
    assertThat(cluster.status().members)
        .map(one -> one.name)
        .containsExactlyInAnyOrder("demo-0", "demo-1", "demo-2");
  }

  static void assertLostNothing(SteadyClient steady) {
    SteadyHistory history = steady.finish();
    System.out.println(history + " " + history.failures());
    assertThat(history.violations()).isEmpty();
  }
}
