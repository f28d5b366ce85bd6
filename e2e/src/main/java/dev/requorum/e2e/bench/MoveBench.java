package dev.requorum.e2e.bench;

import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.LocalSite;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.move.MoveOwner;
import dev.requorum.e2e.move.OldEtcd;
import dev.requorum.e2e.move.OldStatefulSet;
import dev.requorum.e2e.move.SteadyClient;
import dev.requorum.e2e.move.SteadyHistory;
import dev.requorum.e2e.world.Command;
import dev.requorum.e2e.world.Unchecked;
import dev.requorum.e2e.world.World;
import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Moves a StatefulSet of three members with {@code MOVE_MIB} of data in, under a Go client. */
public final class MoveBench {

  private MoveBench() {}

  public static void main(String[] args) {
    int mebibytes = Program.count("MOVE_MIB", 1024);
    Program.run(() -> measure(new Bench(LocalSite.in(World.start())), mebibytes));
  }

  private static void measure(Bench bench, int mebibytes) {
    TestCluster cluster = bench.cluster("moved");
    Path home = Unchecked.call(() -> Files.createTempDirectory("move"));
    OldStatefulSet old = new OldStatefulSet(cluster, "http", Map.of());
    // An etcd that has lived sends its database to a learner, and not its whole WAL.
    old.start(Map.of("ETCD_SNAPSHOT_COUNT", "1000"), home);
    Filling.KUBERNETES_TEXT.write(new Member(bench.cluster("old").member(0)), mebibytes);

    String kubectl =
        Binaries.path("kubectl")
            + " --cache-dir="
            + home
            + " --kubeconfig="
            + bench.site.kubeconfigOfOwner(bench.namespace);
    MoveOwner owner =
        new MoveOwner(
            cluster,
            old,
            command -> Command.run("sh", "-c", kubectl + command.substring("kubectl".length())));
    cluster.create(
        "version: %s, storageSpec: {volumeSizeRequest: 4Gi}, bootstrap: {join: {endpoints: ['%s']}}"
            .formatted(OldEtcd.VERSION, old.endpoint()));
    owner.followUntil("MovePlanned");
    try (SteadyClient client = new SteadyClient(old, home)) {
      Figure taken = new Figure("s");
      Instant start = Instant.now();
      owner.followUntil("no way back");
      taken.addSecondsSince(start);
      taken.print("three members with %d MiB move in".formatted(mebibytes), "", 180);
      print(client.finish());
    }
  }

  private static void print(SteadyHistory history) {
    System.out.println(history);
    Figure pause = new Figure("s");
    pause.add(history.longestPause().toMillis() / 1e3);
    pause.printWorst("the longest pause of writes in a move", 2);
    printNone("writes, leases and events that a move loses", history.violations());
    printNone("requests that fail twice in a move", history.failures());
  }

  private static void printNone(String what, List<String> found) {
    found.forEach(System.out::println);
    Figure.printRow(what, Integer.toString(found.size()), "", "0", found.isEmpty());
  }
}
