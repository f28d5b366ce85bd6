package dev.requorum.e2e.install;

import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A scenario that types the commands of the documentation, in its own namespace. */
abstract class ManualScenario extends Scenario {

  Terminal terminal;

  @BeforeEach
  final void openTerminal(@TempDir Path home) throws Exception {
    OwnCluster.require();
    terminal = Terminal.with(home, "kubectl");
    terminal.type("cp deploy/kubectl-requorum .");
  }

  /** Types that block, and returns its output. */
  String type(String page, String words) throws IOException, InterruptedException {
    return terminal.type(shown(page, words));
  }

  /** Gives the cluster a bucket on a server with the login id and key. Returns its directory. */
  Path backUpTo(S3Server s3) throws IOException, InterruptedException {
    Path bucket = s3.createBucket("etcd-backups");
    terminal.type(
        shown("backups.md", "create secret generic s3")
            .replace("ID=...", "ID=id")
            .replace("KEY=...", "KEY=key"));
    cluster.change(
        """
          backup: {destination: {provider: s3, secretRef: {name: s3},
            s3: {bucket: etcd-backups, endpoint: '%s', forcePathStyle: true}}}"""
            .formatted(s3.endpoint()));
    return bucket;
  }

  List<String> pods() {
    return cluster.each(TestMember::podUid);
  }

  /** Waits until none of these pods is left, and the cluster is healthy. */
  void awaitRestartOf(List<String> pods) {
    cluster.await("all members have restarted", () -> pods().stream().noneMatch(pods::contains));
    cluster.awaitHealthy();
  }
}
