package dev.requorum.e2e.scenario.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.BusyClient;
import dev.requorum.e2e.application.Endpoint;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.Command;
import dev.requorum.e2e.world.S3Server;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Restores a cluster at a revision as the first container of a restore does, but in this process,
 * and hashes the keys that a real etcd then has.
 *
 * @param keys a directory with the key of age
 */
record RestoredHashes(TestCluster cluster, URI server, Path keys, Path scratch) {
  static final String BUCKET = "etcd-backups";

  /** In the form that garage demands. */
  static final S3Server.Access ACCESS =
      new S3Server.Access("GK0123456789abcdef01234567", "0123456789abcdef".repeat(4));

  private static final String URL = "http://127.44.0.1:2379";

  long at(long revision) throws IOException {
    Path home = Files.createTempDirectory(scratch, "etcd");
    Path data = home.resolve("data");
    Command.run(
        program("etcdutl").toString(),
        "snapshot",
        "restore",
        fetch(revision).toString(),
        "--data-dir=" + data);
    Daemon etcd =
        new Daemon(
            program("etcd"),
            home,
            List.of(
                "--data-dir=" + data,
                "--listen-client-urls=" + URL,
                "--advertise-client-urls=" + URL,
                "--listen-peer-urls=http://127.44.0.1:0",
                "--unsafe-no-fsync",
                "--heartbeat-interval=10",
                "--election-timeout=100"));
    try (etcd) {
      var restored = Endpoint.inPlainText(URI.create(URL));
      AtomicReference<Long> answer = new AtomicReference<>();
      cluster.await(
          "the restored etcd answers",
          () -> answer.compareAndSet(null, BusyClient.hash(restored, revision)));
      return answer.get();
    }
  }

  private static Path program(String name) {
    return Binaries.path(name + "-" + TestCluster.VERSION);
  }

  private Path fetch(long revision) {
    var place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
    var order =
        new FetchOrder(
            bucket(),
            Optional.empty(),
            Optional.of(new ClusterRef(cluster.namespace(), cluster.name())),
            Optional.empty(),
            TestCluster.VERSION,
            Optional.empty(),
            List.of(new Destination.MountedSecret("backup-key", keys.toString())),
            Optional.of(new Moment(Optional.empty(), OptionalLong.of(revision))));
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(said, true, UTF_8);
    int exit =
        new BackupCommands(place, out, out)
            .run(List.of(TaskCommands.FETCH_BACKUP, Json.write(order)));
    assertThat(exit).as("revision %d: %s", revision, said).isZero();
    return place.snapshot();
  }

  /** With the keys among its options, so that OpenDAL looks for none. */
  private Destination bucket() {
    return new Destination(
        "bucket " + BUCKET,
        "the key of the test",
        "s3",
        Map.of(
            "bucket",
            BUCKET,
            "endpoint",
            server.toString(),
            "region",
            ACCESS.region(),
            "access_key_id",
            ACCESS.accessKey(),
            "secret_access_key",
            ACCESS.secretKey(),
            "disable_config_load",
            "true",
            "disable_ec2_metadata",
            "true"));
  }
}
